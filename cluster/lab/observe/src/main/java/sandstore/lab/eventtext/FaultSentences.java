package sandstore.lab.eventtext;

import java.util.StringJoiner;
import sandstore.lab.view.NodeFault;
import sandstore.proto.FaultCleared;
import sandstore.proto.FaultSet;
import sandstore.proto.LinkRule;
import sandstore.wire.NodeId;

/** Describes a fault that the lab sets or clears. */
final class FaultSentences {
  private FaultSentences() {}

  static String set(FaultSet fault) {
    if (fault.hasHoldRule()) {
      return "held from now on: " + HeldMessageSentences.rule(fault.getHoldRule());
    }
    return fault.hasNodeRule() ? NodeFault.describe(fault.getNodeRule()) : rule(fault.getRule());
  }

  static String cleared(FaultCleared fault) {
    if (fault.hasHoldRule()) {
      return "no longer held: " + HeldMessageSentences.rule(fault.getHoldRule());
    }
    if (fault.getNodeRule().getNode().equals(NodeId.S3.name())) {
      return "the S3 server has no injected faults any more";
    }
    return fault.hasNodeRule()
        ? "disk and clock of " + fault.getNodeRule().getNode() + " are normal again"
        : "the link " + link(fault.getRule()) + " was healed";
  }

  private static String link(LinkRule rule) {
    return rule.getFrom() + " -> " + rule.getTo();
  }

  private static String rule(LinkRule rule) {
    StringJoiner does = new StringJoiner(", ");
    if (rule.getCut()) {
      does.add("was cut");
    }
    if (rule.getDelayMillis() > 0 || rule.getJitterMillis() > 0) {
      String jitter = rule.getJitterMillis() > 0 ? " +- " + rule.getJitterMillis() : "";
      does.add("delays messages by " + rule.getDelayMillis() + jitter + " ms");
    }
    if (rule.getLoss() > 0) {
      does.add("loses " + Math.round(rule.getLoss() * 100) + " % of messages");
    }
    if (rule.getDuplicate() > 0) {
      does.add("duplicates " + Math.round(rule.getDuplicate() * 100) + " % of requests");
    }
    return "the link " + link(rule) + " " + (does.length() == 0 ? "has no fault" : does);
  }
}
