package sandstore.shell.view;

import sandstore.lab.view.NodeStatus;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/** How the state of a node is drawn. The names are those of {@link NodeStatus}. */
public enum NodeSymbol {
  LEADS("leader", Ink.LEADER, Canvas.Line.HEAVY),
  FOLLOWS("follower", Ink.GOOD, Canvas.Line.SOFT),
  BACKS_UP("backup", Ink.GOOD, Canvas.Line.SOFT),
  CAMPAIGNS("candidate", Ink.WARN, Canvas.Line.DASHED),
  LEARNS("learner", Ink.GOOD, Canvas.Line.SOFT),
  STARTS("starting", Ink.WARN, Canvas.Line.DASHED),
  PAUSED("paused", Ink.WARN, Canvas.Line.DASHED),
  GONE("dead", Ink.BAD, Canvas.Line.DOTTED),
  QUARANTINED("quarantined", Ink.BAD, Canvas.Line.DASHED),
  UNREACHABLE("unreachable", Ink.WARN, Canvas.Line.DOTTED);

  public final char glyph;
  public final String word;
  public final Ink ink;
  public final Canvas.Line frame;

  NodeSymbol(String word, Ink ink, Canvas.Line frame) {
    this.glyph = NodeStatus.valueOf(name()).glyph();
    this.word = word;
    this.ink = ink;
    this.frame = frame;
  }

  public static NodeSymbol of(NodeView node) {
    return valueOf(NodeStatus.of(node).name());
  }

  /** The word for the node's state. A leader without Raft is {@code primary} or {@code alone}. */
  public static String word(NodeView node) {
    NodeSymbol symbol = of(node);
    return symbol != LEADS
        ? symbol.word
        : switch (node.role()) {
          case PRIMARY -> "primary";
          case SINGLE -> "alone";
          default -> symbol.word;
        };
  }
}
