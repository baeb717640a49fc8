package sandstore.shell.view;

import com.google.common.collect.Sets;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.lab.card.Card;
import sandstore.shell.view.draw.Theme;

/**
 * What the user has chosen.
 *
 * @param view by name
 * @param mode what the keys do
 * @param frozenAt order of the event at which the view is frozen; 0 = live
 * @param down rows from the cursor to the newest row
 * @param filter shows only events with this word; empty = all
 * @param flags those that are on
 * @param as shows what this node believes; empty = what the lab knows
 */
public record ViewOptions(
    String view,
    Mode mode,
    long frozenAt,
    int down,
    String filter,
    Set<Flag> flags,
    String as,
    Theme theme,
    Interaction interaction) {

  /** What the keys do. */
  public enum Mode {
    LOOKING,
    /** The help explains the signs. */
    LEGEND,
    /** The help explains the keys. */
    KEYS,
    FILTERING,
    COMMANDING,
    /** The command of an action waits for a yes. */
    CONFIRMING,
    /** The menu of the breakpoints is open. */
    CHOOSING,
    /** The command of an action is to run now. */
    ACTING,
    LEAVING
  }

  /** What the user can turn on and off. */
  public enum Flag {
    /** Shows the other pane if only one fits. */
    SWAPPED,
    /** Shows all fields of the event at the cursor. */
    DETAIL,
    /** Also shows heartbeats and timers. */
    ROUTINE,
    /** A recording is shown, so there are no actions. */
    REPLAY,
    /** The run is computed in memory, so it has no clock, no client and no chunks. */
    IN_MEMORY,
    /** A walk through an election explains the picture, in place of the details. */
    GUIDED,
    /** The terminal has room for tall boxes of the nodes. */
    TALL
  }

  public static ViewOptions of(String view, Theme theme) {
    return new ViewOptions(view, Mode.LOOKING, 0, 0, "", Set.of(), "", theme, Interaction.NONE);
  }

  public boolean frozen() {
    return frozenAt > 0;
  }

  /** Whether the view shows a cluster as it is now, and not its past or a recording. */
  public boolean showsPresent() {
    return !frozen() && !has(Flag.REPLAY);
  }

  /** Whether keys act on the picture, and not on a command line. */
  public boolean pictureHasKeys() {
    return mode != Mode.COMMANDING;
  }

  public boolean help() {
    return mode == Mode.LEGEND || mode == Mode.KEYS;
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }

  /** Changes to another view, at its newest row and its first pane. */
  public ViewOptions withView(String view) {
    Set<Flag> kept =
        Set.copyOf(Sets.intersection(flags, Set.of(Flag.ROUTINE, Flag.REPLAY, Flag.IN_MEMORY)));
    return new ViewOptions(view, mode, frozenAt, 0, filter, kept, as, theme, interaction);
  }

  public ViewOptions with(Mode mode) {
    return new ViewOptions(view, mode, frozenAt, down, filter, flags, as, theme, interaction);
  }

  public ViewOptions with(Theme theme) {
    return new ViewOptions(view, mode, frozenAt, down, filter, flags, as, theme, interaction);
  }

  public ViewOptions with(Flag flag, boolean on) {
    Set<Flag> one = Set.of(flag);
    Set<Flag> now = Set.copyOf(on ? Sets.union(flags, one) : Sets.difference(flags, one));
    return new ViewOptions(view, mode, frozenAt, down, filter, now, as, theme, interaction);
  }

  /** Freezes a live view at this moment. */
  public ViewOptions freeze(Moment moment) {
    return frozen() ? this : frozenAt(moment.order());
  }

  public ViewOptions frozenAt(long order) {
    return new ViewOptions(view, mode, order, down, filter, flags, as, theme, interaction);
  }

  /** Moves the cursor to this row. Negative numbers count as 0. */
  public ViewOptions at(int row) {
    return new ViewOptions(
        view, mode, frozenAt, Math.max(0, row), filter, flags, as, theme, interaction);
  }

  public ViewOptions filtering(String word) {
    return new ViewOptions(view, mode, frozenAt, 0, word, flags, as, theme, interaction);
  }

  public ViewOptions as(String node) {
    return new ViewOptions(view, mode, frozenAt, down, filter, flags, node, theme, interaction);
  }

  public @Nullable Selection selection() {
    return interaction.selection();
  }

  /** Selects an object; null selects nothing. */
  public ViewOptions select(@Nullable Selection selection) {
    return interacting(interaction.with(selection, interaction.command()));
  }

  /**
   * Asks the terminal to run a command. If the command destroys data, the user must confirm it
   * first.
   */
  public ViewOptions run(String command, boolean destroys) {
    return interacting(interaction.with(selection(), command))
        .with(destroys ? Mode.CONFIRMING : Mode.ACTING);
  }

  /** The card beside the picture; it is empty outside of lessons. */
  public Card card() {
    return interaction.card();
  }

  /** Sets the notice and the card for one frame. */
  public ViewOptions showing(String notice, Card card) {
    return interacting(
        new Interaction(
            selection(), interaction.command(), notice, card, interaction.cardSinceNanos()));
  }

  /** Sets the time at which the reader left the card before this one. */
  public ViewOptions cardSince(long nanos) {
    return interacting(
        new Interaction(selection(), interaction.command(), interaction.notice(), card(), nanos));
  }

  private ViewOptions interacting(Interaction next) {
    return new ViewOptions(view, mode, frozenAt, down, filter, flags, as, theme, next);
  }
}
