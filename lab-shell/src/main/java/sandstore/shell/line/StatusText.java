package sandstore.shell.line;

import static org.jline.utils.AttributedStyle.DEFAULT;
import static org.jline.utils.AttributedStyle.GREEN;
import static org.jline.utils.AttributedStyle.RED;

import java.util.List;
import java.util.StringJoiner;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.health.Problem;
import sandstore.lab.health.ProblemKind;
import sandstore.lab.health.Problems;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.InvariantSummary;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.shell.view.HealthHeadlines;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.draw.Ink;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/**
 * The status line: a symbol for each node, the term and commit index, and the problems, worst
 * first. Pure.
 */
final class StatusText {
  private StatusText() {}

  /** The prompt does not know the terminal's background, so it has no theme. */
  private static AttributedStyle style(Ink ink) {
    return switch (ink) {
      case LEADER -> DEFAULT.foreground(Style.DARK_CYAN);
      case WARN -> DEFAULT.foreground(Style.DARK_YELLOW);
      case BAD -> DEFAULT.foreground(RED);
      default -> DEFAULT;
    };
  }

  /** {@code 1 bad link, 2 bad disks}; empty without faults. */
  static String wrong(ClusterView view) {
    long disks = view.nodeFaults().stream().filter(r -> !NodeFault.disk(r).equals("ok")).count();
    long clocks = view.nodeFaults().stream().filter(r -> r.getSkewMillis() != 0).count();
    StringJoiner wrong = new StringJoiner(", ");
    count(wrong, view.badLinks(rule -> true), "bad link");
    count(wrong, disks, "bad disk");
    count(wrong, clocks, "wrong clock");
    view.nodeFault(NodeId.S3).ifPresent(rule -> wrong.add("S3 faults"));
    int held = ClockAdvice.heldByRules(view).size();
    if (held > 0) {
      wrong.add(held + " held");
    }
    return wrong.toString();
  }

  private static void count(StringJoiner to, long n, String noun) {
    if (n > 0) {
      to.add(English.count(n, noun));
    }
  }

  /**
   * {@code node1● node2★ node3‖ node4✖ term 3 commit 120 1 slow link}; empty without a cluster.
   *
   * @param columns of the terminal; longer lines are cut
   */
  static AttributedString of(ClusterView view, int columns) {
    if (view.topology().isEmpty()) {
      return AttributedString.EMPTY;
    }
    AttributedStringBuilder line = new AttributedStringBuilder();
    for (NodeView node : view.nodes().values()) {
      NodeSymbol symbol = NodeSymbol.of(node);
      line.append(node.id().name())
          .styled(style(symbol.ink), String.valueOf(symbol.glyph))
          .append(' ');
    }
    // The symbols show the nodes that are down, and the invariants have their own field.
    List<Problem> problems =
        Problems.of(view).stream()
            .filter(problem ->
                problem.kind() != ProblemKind.NODE_DOWN
                    && problem.kind() != ProblemKind.BROKEN_INVARIANT)
            .toList();
    long commit = view.nodes().values().stream().mapToLong(NodeView::commitIndex).max().orElse(0);
    String numbers =
        (view.leaderTerm() > 0 ? "  term " + view.leaderTerm() : "")
            + (commit > 0 ? "  commit " + commit : "");
    if (problems.isEmpty()
        || line.length() + numbers.length() + 2 + problems.get(0).headline().length() < columns) {
      line.append(numbers);
    }
    InvariantSummary invariants = InvariantSummary.of(view);
    if (!invariants.text().isEmpty()) {
      int color = invariants.broken() ? RED : invariants.unknown() ? Style.DARK_YELLOW : GREEN;
      line.styled(DEFAULT.foreground(color), "  " + invariants.text());
    }
    String separator = "  ";
    for (Problem problem : problems) {
      if (separator.equals("; ") && line.length() + 2 + problem.headline().length() >= columns) {
        line.append("; …");
        break;
      }
      line.styled(
          DEFAULT.foreground(HealthHeadlines.isHarmful(problem) ? RED : Style.DARK_YELLOW),
          separator + problem.headline());
      separator = "; ";
    }
    return line.columnSubSequence(0, columns - 1);
  }
}
