package sandstore.shell.view;

import com.google.common.collect.Sets;
import java.util.Set;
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
 * @param flags those that are on
 * @param paneUp rows that a lesson's text is scrolled up from where it was shown
 * @param as shows what this node believes; empty = what the lab knows
 */
public record ViewOptions(
    String view,
    Mode mode,
    long frozenAt,
    int across,
    int down,
    String filter,
    Set<Flag> flags,
    int paneUp,
    String as,
    Theme theme) {

  /** What the keys do. */
  public enum Mode {
    LOOKING,
    /** The help explains the signs. */
    LEGEND,
    /** The help explains the keys. */
    KEYS,
    FILTERING,
    COMMANDING,
    LEAVING
  }

  /** What the user can turn on and off. */
  public enum Flag {
    /** Shows the other pane if only one fits. */
    SWAPPED,
    /** Shows all fields of the event at the cursor. */
    DETAIL,
    /** Also shows heartbeats and timers. */
    ROUTINE
  }

  public static ViewOptions of(String view, Theme theme) {
    return new ViewOptions(view, Mode.LOOKING, 0, 0, 0, "", Set.of(), 0, "", theme);
  }

  public boolean frozen() {
    return frozenAt > 0;
  }

  public boolean help() {
    return mode == Mode.LEGEND || mode == Mode.KEYS;
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /** Changes to another view, at its newest row and its first pane. */
  public ViewOptions withView(String view) {
    Set<Flag> kept = has(Flag.ROUTINE) ? Set.of(Flag.ROUTINE) : Set.of();
    return new ViewOptions(view, mode, frozenAt, 0, 0, filter, kept, paneUp, as, theme);
  }

  public ViewOptions with(Mode mode) {
    return new ViewOptions(view, mode, frozenAt, across, down, filter, flags, paneUp, as, theme);
  }

  public ViewOptions with(Theme theme) {
    return new ViewOptions(view, mode, frozenAt, across, down, filter, flags, paneUp, as, theme);
  }

  public ViewOptions with(Flag flag, boolean on) {
    Set<Flag> one = Set.of(flag);
    Set<Flag> now = Set.copyOf(on ? Sets.union(flags, one) : Sets.difference(flags, one));
    return new ViewOptions(view, mode, frozenAt, across, down, filter, now, paneUp, as, theme);
  }

  /** Freezes a live view at this moment. */
  public ViewOptions freeze(Moment moment) {
    return frozen() ? this : frozenAt(moment.order());
  }

  public ViewOptions frozenAt(long order) {
    return new ViewOptions(view, mode, order, across, down, filter, flags, paneUp, as, theme);
  }

  /** Moves the cursor. Negative numbers count as 0. */
  public ViewOptions at(int across, int down) {
    int x = Math.max(0, across);
    int y = Math.max(0, down);
    return new ViewOptions(view, mode, frozenAt, x, y, filter, flags, paneUp, as, theme);
  }

  public ViewOptions filtering(String word) {
    return new ViewOptions(view, mode, frozenAt, across, 0, word, flags, paneUp, as, theme);
  }

  public ViewOptions as(String node) {
    return new ViewOptions(view, mode, frozenAt, across, down, filter, flags, paneUp, node, theme);
  }

  public ViewOptions paneUp(int up) {
    return new ViewOptions(view, mode, frozenAt, across, down, filter, flags, up, as, theme);
  }
}
