package sandstore.shell.view;

import sandstore.shell.view.draw.Theme;

/**
 * What the user has chosen.
 *
 * @param view by name
 * @param mode what the keys do
 * @param frozenAt order of the event at which the view is frozen; 0 = live
 * @param across columns from the cursor to the end of the view (log: entries)
 * @param down rows from the cursor to the newest row
 * @param filter shows only events with this word; empty = all
 * @param helpPage page of the help over the view: 1 = signs, 2 = keys; 0 = none
 * @param swapped shows the other pane if only one fits
 * @param detail shows all fields of the event at the cursor
 * @param chatter also shows heartbeats and timers
 * @param paneUp rows that a lesson's text is scrolled up from its end
 * @param as shows what this node believes; empty = what the lab knows
 */
public record ViewOptions(
    String view,
    Mode mode,
    long frozenAt,
    int across,
    int down,
    String filter,
    int helpPage,
    boolean swapped,
    boolean detail,
    boolean chatter,
    int paneUp,
    String as,
    Theme theme) {

  public enum Mode {
    LOOKING,
    FILTERING,
    COMMANDING,
    LEAVING
  }

  public static ViewOptions of(String view, Theme theme) {
    return new ViewOptions(view, Mode.LOOKING, 0, 0, 0, "", 0, false, false, false, 0, "", theme);
  }

  public boolean frozen() {
    return frozenAt > 0;
  }

  public ViewOptions showing(String name) {
    return new ViewOptions(
        name, mode, frozenAt, 0, 0, filter, 0, false, false, chatter, paneUp, as, theme);
  }

  public ViewOptions with(Mode other) {
    return new ViewOptions(
        view, other, frozenAt, across, down, filter, helpPage, swapped, detail, chatter, paneUp, as,
        theme);
  }

  /** Freezes a live view at this moment. */
  public ViewOptions freeze(Moment moment) {
    return frozen() ? this : frozenAt(moment.order());
  }

  public ViewOptions frozenAt(long order) {
    return new ViewOptions(
        view, mode, order, across, down, filter, helpPage, swapped, detail, chatter, paneUp, as,
        theme);
  }

  public ViewOptions at(int newAcross, int newDown) {
    int a = Math.max(0, newAcross);
    int d = Math.max(0, newDown);
    return new ViewOptions(
        view, mode, frozenAt, a, d, filter, helpPage, swapped, detail, chatter, paneUp, as, theme);
  }

  public ViewOptions filtering(String word) {
    return new ViewOptions(
        view, mode, frozenAt, across, 0, word, helpPage, swapped, detail, chatter, paneUp, as,
        theme);
  }

  public boolean help() {
    return helpPage > 0;
  }

  /** Opens the help at its first page, or closes it. */
  public ViewOptions helping(boolean on) {
    return helpPage(on ? 1 : 0);
  }

  public ViewOptions helpPage(int page) {
    return new ViewOptions(
        view, mode, frozenAt, across, down, filter, page, swapped, detail, chatter, paneUp, as,
        theme);
  }

  public ViewOptions swapped(boolean on) {
    return new ViewOptions(
        view, mode, frozenAt, across, down, filter, helpPage, on, detail, chatter, paneUp, as,
        theme);
  }

  public ViewOptions detailed(boolean on) {
    return new ViewOptions(
        view, mode, frozenAt, across, down, filter, helpPage, swapped, on, chatter, paneUp, as,
        theme);
  }

  public ViewOptions chattering(boolean on) {
    return new ViewOptions(
        view, mode, frozenAt, across, down, filter, helpPage, swapped, detail, on, paneUp, as,
        theme);
  }

  public ViewOptions as(String node) {
    return new ViewOptions(
        view, mode, frozenAt, across, down, filter, helpPage, swapped, detail, chatter, paneUp,
        node, theme);
  }

  public ViewOptions paneUp(int rows) {
    int up = Math.max(0, rows);
    return new ViewOptions(
        view, mode, frozenAt, across, down, filter, helpPage, swapped, detail, chatter, up, as,
        theme);
  }

  public ViewOptions looking(Theme other) {
    return new ViewOptions(
        view, mode, frozenAt, across, down, filter, helpPage, swapped, detail, chatter, paneUp, as,
        other);
  }
}
