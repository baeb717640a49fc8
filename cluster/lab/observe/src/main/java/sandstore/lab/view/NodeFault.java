package sandstore.lab.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import sandstore.proto.NodeRule;
import sandstore.wire.text.English;

/** Describes and edits the rule that holds a node's disk, clock and safety settings. */
public final class NodeFault {
  /** A node reserves this space for its log, and stores no chunks in it. */
  private static final long RESERVED_BYTES = 64L << 20;

  private NodeFault() {}

  /** Whether an injected limit leaves no room for chunks. Deletions can make room again. */
  public static boolean fillsDisk(NodeRule rule) {
    return rule.getDiskFull() && rule.getDiskLeft() <= RESERVED_BYTES;
  }

  /** The rule of a node without faults. */
  public static NodeRule none(String node) {
    return NodeRule.newBuilder().setNode(node).build();
  }

  public static boolean doesSomething(NodeRule rule) {
    return !rule.equals(none(rule.getNode()));
  }

  /** Removes the faults from a rule. Safety settings that are off stay off. */
  public static NodeRule healed(NodeRule rule) {
    NodeRule.Builder left = none(rule.getNode()).toBuilder();
    for (SafetySetting setting : SafetySetting.values()) {
      setting.set(left, setting.isOff(rule));
    }
    return left.build();
  }

  /** The rule with these switched on again. */
  public static NodeRule without(NodeRule rule, List<SafetySetting> settings) {
    NodeRule.Builder left = rule.toBuilder();
    for (SafetySetting setting : settings) {
      setting.set(left, false);
    }
    return left.build();
  }

  /** Whether there is something to heal. */
  public static boolean isFault(NodeRule rule) {
    return !rule.equals(healed(rule));
  }

  /** The state of the disk: {@code ok}, {@code full}, {@code slow} or {@code fails}. */
  public static String disk(NodeRule rule) {
    if (rule.getDiskFails()) {
      return "fails";
    }
    return rule.getDiskFull()
        ? "full"
        : rule.getDiskSlowMillis() > 0 || rule.getDiskLimit() > 0 ? "slow" : "ok";
  }

  /** {@code node2: its disk is full, 64 MiB left; its clock is 5 s ahead}. */
  public static String describe(NodeRule rule) {
    return rule.getNode() + ": " + effects(rule);
  }

  /** The same without the node's name. */
  public static String effects(NodeRule rule) {
    List<String> words = effects(rule, "its");
    return words.isEmpty() ? "nothing is wrong with it" : String.join("; ", words);
  }

  /** The same for a fault that all nodes have, such as {@code each disk fails}. */
  public static String ofEachNode(NodeRule rule) {
    List<String> words = effects(rule, "each");
    boolean namesItsSubject = words.size() == 1 && !words.equals(effects(rule, "its"));
    return namesItsSubject ? words.get(0) : "each node: " + effects(rule);
  }

  private static List<String> effects(NodeRule rule, String whose) {
    List<String> words = new ArrayList<>();
    if (rule.getDiskFails()) {
      words.add(whose + " disk fails");
    }
    if (rule.getFsyncError() != 0) {
      words.add("one fsync of a chunk fails");
    }
    if (rule.getDiskFull()) {
      // The rule does not follow the writes to a disk with room, so its number would be old.
      words.add(
          fillsDisk(rule)
              ? whose + " disk is full, " + (rule.getDiskLeft() >> 10) + " KiB left"
              : whose + " disk is limited");
    }
    if (rule.getDiskLimit() > 0) {
      words.add(
          whose
              + " disk has a limit of "
              + English.count(rule.getDiskLimit(), "chunk/s", "chunks/s"));
    }
    if (rule.getDiskSlowMillis() > 0) {
      words.add(whose + " disk is slow by " + rule.getDiskSlowMillis() + " ms");
    }
    for (SafetySetting setting : SafetySetting.values()) {
      if (setting.isOff(rule)) {
        words.add(setting.ofNode() + " (unsafe)");
      }
    }
    rule.getRequestRulesList().forEach(request -> words.add(RequestRuleText.of(request)));
    if (rule.getNoRetryCache()) {
      words.add("it does not recognize retries");
    }
    if (rule.getTimeoutMillis() > 0) {
      words.add("it gives up after " + rule.getTimeoutMillis() + " ms");
    }
    long skew = rule.getSkewMillis();
    if (skew != 0) {
      words.add(whose + " clock is " + offset(Math.abs(skew)) + (skew > 0 ? " ahead" : " behind"));
    }
    return words;
  }

  private static String offset(long millis) {
    return millis % 3_600_000 == 0
        ? millis / 3_600_000 + " h"
        : millis % 60_000 == 0 && millis > 60_000
            ? millis / 60_000 + " min"
            : String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }
}
