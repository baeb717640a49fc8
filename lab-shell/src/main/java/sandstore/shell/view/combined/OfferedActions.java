// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.EventMemory;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.action.ClockActions;
import sandstore.shell.view.action.FreePaths;
import sandstore.shell.view.action.LabAction;
import sandstore.shell.view.action.LabActions;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.ChunkRows;

/** Chooses the actions that are possible in the terminal now. The past has none. */
public record OfferedActions(Moment moment, ViewOptions options) {
  private static final EventMemory<FreePaths> PATHS =
      new EventMemory<>(FreePaths::new, FreePaths::add);

  /** The controls of the clock. They work in every view. */
  public List<LabAction> controls() {
    return possible(new ClockActions(moment.view()).controls());
  }

  /** The choices of the menu "run until". */
  public List<LabAction> breakpoints() {
    return possible(new ClockActions(moment.view()).breakpoints());
  }

  /** The actions that need no selection. */
  public List<LabAction> general() {
    return choose(LabActions::general);
  }

  /** The actions on the selected object. */
  public List<LabAction> onSelection() {
    Selection selection = options.selection();
    if (selection instanceof Selection.OfNode node) {
      return choose(all -> all.onNode(node.node()));
    }
    if (selection instanceof Selection.OfLink link) {
      return choose(all -> all.onLink(link.one(), link.other()));
    }
    if (selection instanceof Selection.OfHeld held) {
      return choose(all -> all.onHeld(held.id()));
    }
    if (selection instanceof Selection.OfEntry entry) {
      return choose(all -> all.onEntry(entry.index()));
    }
    if (selection instanceof Selection.OfChunk copy) {
      List<ChunkRow> rows = ChunkRows.at(moment);
      int position = ChunkRow.find(rows, copy);
      return position < 0 ? List.of() : possible(LabActions.onCopy(rows.get(position), copy));
    }
    return List.of();
  }

  /** The options that run the action of a key; empty if none of the actions has this key. */
  public Optional<ViewOptions> press(List<LabAction> actions, KeyPress key) {
    return actions.stream().filter(action -> key.is(action.key())).findFirst().map(this::run);
  }

  private ViewOptions run(LabAction action) {
    // The sentence of a step needs the rows in which the selection is described.
    boolean steps =
        !moment.view().clock().isNormal()
            && Set.of("next", "deliver", "drop").contains(action.id());
    return (steps ? options.select(null) : options).run(action.line(), action.destroys());
  }

  /** Selects an object. Selecting a message in flight catches it: the clock stops. */
  public ViewOptions select(@Nullable Selection selection) {
    boolean catches =
        selection instanceof Selection.OfHeld
            && moment.view().clock().isSlow()
            && options.showsPresent();
    return catches ? options.select(selection).run("clock stop", false) : options.select(selection);
  }

  private List<LabAction> choose(Function<LabActions, List<LabAction>> which) {
    return options.showsPresent()
        ? possible(PATHS.read(moment, paths -> which.apply(new LabActions(moment.view(), paths))))
        : List.of();
  }

  private List<LabAction> possible(List<LabAction> actions) {
    return options.showsPresent()
        ? actions.stream().filter(LabAction::enabled).toList()
        : List.of();
  }
}
