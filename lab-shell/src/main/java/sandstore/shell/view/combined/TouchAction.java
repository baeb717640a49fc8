// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.Selection;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.storage.ChunkRow;
import sandstore.shell.view.storage.EntryRow;
import sandstore.wire.NodeId;

/**
 * What a key or a click does to the cluster: always an ordinary command line. No line contains a
 * name that a user has chosen.
 *
 * @param destroys whether it destroys data, so that the user must confirm it
 */
record TouchAction(char key, String label, Supplier<String> command, boolean destroys) {
  private static TouchAction of(char key, String label, String command) {
    return new TouchAction(key, label, () -> command, false);
  }

  /** The past and a recording cannot be changed. */
  private static boolean isPast(PictureContent content) {
    return content.options().frozen() || content.options().has(Flag.REPLAY);
  }

  /** The actions that need no selection. */
  static List<TouchAction> general(PictureContent content) {
    ClusterView view = content.view();
    List<TouchAction> actions = new ArrayList<>();
    // A write runs as a job, because the user may have to deliver its messages.
    actions.add(
        new TouchAction(
            'f',
            "write a file",
            () -> "put --text hello " + freeName(content, "/file") + " --if-etag none &",
            false));
    if (!view.heldMessages().rules().isEmpty()) {
      actions.add(of('H', "release", "heal holds"));
    } else if (!view.voters().isEmpty()) {
      actions.add(of('H', "hold", "hold raft"));
    }
    if (!view.heldMessages().held().isEmpty()) {
      actions.add(of('N', "next", "step"));
    }
    if (!view.faults().isEmpty() || view.nodeFaults().stream().anyMatch(NodeFault::isFault)) {
      actions.add(of('a', "heal all", "heal"));
    }
    return isPast(content) ? List.of() : actions;
  }

  /** A path that neither a known file nor a recent entry has. */
  private static String freeName(PictureContent content, String prefix) {
    Set<String> taken =
        Stream.concat(
                content.chunks().stream().map(ChunkRow::file),
                Stream.concat(
                        content.entries().stream().map(EntryRow::operation),
                        Stream.of(content.client().operation()))
                    .map(text -> text.substring(text.indexOf(' ') + 1)))
            .collect(Collectors.toSet());
    return IntStream.iterate(1, n -> n + 1)
        .mapToObj(n -> prefix + n)
        .filter(name -> !taken.contains(name))
        .findFirst()
        .orElseThrow();
  }

  /** The actions on the selected object, in its present state. */
  static List<TouchAction> onSelection(PictureContent content) {
    Selection selection = isPast(content) ? null : content.selection();
    if (selection instanceof Selection.OfNode chosen) {
      return content
          .view()
          .node(chosen.node())
          .map(node -> onNode(content, node))
          .orElse(List.of());
    }
    if (selection instanceof Selection.OfLink link) {
      String ends = link.one() + " <-> " + link.other();
      return List.of(
          of('x', "cut", "cut " + ends),
          of('s', "slow", "slow " + ends + " 200ms"),
          of('h', "heal", "heal " + ends));
    }
    if (selection instanceof Selection.OfHeld held
        && content.view().heldMessages().held(held.id()).isPresent()) {
      return List.of(
          of('d', "deliver", "deliver " + held.id()),
          of('x', "drop", "drop " + held.id()),
          of('u', "duplicate", "dup " + held.id()));
    }
    if (selection instanceof Selection.OfEntry entry
        && content.view().nodeIds(node -> node.commitIndex() >= entry.index()).isEmpty()) {
      return List.of(of('y', "why not committed", "why not committed " + entry.index()));
    }
    if (selection instanceof Selection.OfChunk chunk
        && content
            .selectedChunk()
            .filter(row -> row.cell(chunk.node()).state() == ChunkRow.State.STORED)
            .isPresent()) {
      return List.of(
          new TouchAction(
              'x', "corrupt", () -> "corrupt " + chunk.node() + " " + chunk.chunk(), true),
          of('s', "scrub: find damage on " + chunk.node(), "scrub now " + chunk.node()));
    }
    return List.of();
  }

  private static List<TouchAction> onNode(PictureContent content, NodeView node) {
    NodeId id = node.id();
    TouchAction kill = of('k', "kill", "kill " + id);
    if (!node.alive()) {
      return switch (node.process()) {
        case EXITED, UNREACHABLE -> List.of(of('s', "start", "start " + id));
        case PAUSED -> List.of(of('r', "resume", "resume " + id), kill);
        default -> List.of(kill);
      };
    }
    List<TouchAction> actions = new ArrayList<>(List.of(kill, of('p', "pause", "pause " + id)));
    List<NodeId> nodes = NodeColumns.order(content.view());
    Supplier<String> mkdir = () -> "mkdir " + freeName(content, "/dir") + " --at " + id + " &";
    if (nodes.size() > 1) {
      actions.add(of('i', "isolate", "isolate " + id));
    }
    NodeColumns.partition(nodes, nodes.subList(0, nodes.indexOf(id) + 1))
        .ifPresent(line -> actions.add(of('x', "split after", line)));
    actions.add(new TouchAction('d', "mkdir", mkdir, false));
    if (node.leads()
        && nodes.size() > 1) { // an isolated leader steps down before a second key is pressed
      actions.add(
          new TouchAction(
              'o', "isolate and mkdir", () -> "isolate " + id + "; " + mkdir.get(), false));
    } else if (!node.leads() && content.view().voters().contains(id)) {
      actions.add(of('t', "time out", "elect " + id));
    }
    return actions;
  }
}
