package sandstore.shell.view;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Joiner;
import java.util.List;
import java.util.StringJoiner;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.HeldMessagesView;
import sandstore.lab.view.NodeFault;
import sandstore.proto.LinkRule;
import sandstore.wire.NodeId;

/** The faults of a cluster in a few words. */
public final class FaultSummary {
  private FaultSummary() {}

  /** All faults in a few words; empty without any. */
  public static String of(ClusterView view) {
    StringJoiner words = new StringJoiner(", ");

    List<List<NodeId>> sides = PartitionSides.of(view);
    if (sides.size() > 1) {
      String names = sides.stream().map(Joiner.on(",")::join).collect(joining(" │ "));
      words.add("partition " + names.replace("node", ""));
    } else {
      count(words, view.faults().stream().filter(LinkRule::getCut).count(), "one-way cut");
    }
    count(words, view.badLinks(r -> r.getDelayMillis() > 0), "slow link");
    count(words, view.badLinks(r -> r.getLoss() > 0 && !r.getCut()), "lossy link");
    held(words, view.heldMessages());
    count(words, view, NodeSymbol.GONE);
    count(words, view, NodeSymbol.PAUSED);
    count(words, view, NodeSymbol.QUARANTINED);
    count(words, view, NodeSymbol.UNREACHABLE);
    view.nodeFaults().stream()
        .filter(NodeFault::isFault)
        .forEach(
            r ->
                words.add(
                    r.getNode().equals(NodeId.S3.name())
                        ? "S3 faults"
                        : r.getNode() + " " + NodeFault.disk(r).replace("ok", "clock")));
    return words.toString();
  }

  /** Held messages; if there are none yet, that a rule holds them. */
  private static void held(StringJoiner words, HeldMessagesView messages) {
    if (messages.held().isEmpty() && !messages.rules().isEmpty()) {
      words.add("holds messages");
    } else if (!messages.held().isEmpty()) {
      words.add(messages.held().size() + " held");
    }
  }

  private static void count(StringJoiner to, ClusterView view, NodeSymbol symbol) {
    long nodes = view.nodes().values().stream().filter(n -> NodeSymbol.of(n) == symbol).count();
    if (nodes > 0) {
      to.add(nodes + " " + symbol.word);
    }
  }

  private static void count(StringJoiner to, long n, String noun) {
    if (n > 0) {
      to.add(EventSentence.count(n, noun));
    }
  }
}
