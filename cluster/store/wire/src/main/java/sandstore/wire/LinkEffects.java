// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.proto.LinkRule;

/** What a rule does to the messages of its link, and the words for that on every screen. Pure. */
public final class LinkEffects {
  private LinkEffects() {}

  /** One effect of a rule. In its words, {@code %s} stands for its amount. */
  public enum Effect {
    CUT("cut", "cut", "cut", "was cut"),
    DELAY("slow", "+%s", "delayed by %s", "delays messages by %s"),
    LOSS("lossy", "%s lost", "%s lost", "loses %s of messages"),
    DUPLICATION("duplicating", "%s doubled", "%s doubled", "duplicates %s of requests");

    /** As in {@code 2 slow links}. */
    public final String adjective;

    private final String shortWords;
    private final String longWords;
    private final String clause;

    Effect(String adjective, String shortWords, String longWords, String clause) {
      this.adjective = adjective;
      this.shortWords = shortWords;
      this.longWords = longWords;
      this.clause = clause;
    }

    /** Whether messages meet this effect. A link that passes no message counts only as cut. */
    public boolean actsOn(LinkRule rule) {
      return blocks(rule) ? this == CUT : isSetIn(rule);
    }

    private boolean isSetIn(LinkRule rule) {
      return switch (this) {
        case CUT -> rule.getCut();
        case DELAY -> rule.getDelayMillis() > 0 || rule.getJitterMillis() > 0;
        case LOSS -> rule.getLoss() > 0;
        case DUPLICATION -> rule.getDuplicate() > 0;
      };
    }

    private String amount(LinkRule rule) {
      return switch (this) {
        case CUT -> "";
        case DELAY -> delay(rule.getDelayMillis(), rule.getJitterMillis());
        case LOSS -> percent(rule.getLoss());
        case DUPLICATION -> percent(rule.getDuplicate());
      };
    }
  }

  /** The effects of a link that still passes messages. */
  public static final List<Effect> PARTIAL =
      Stream.of(Effect.values()).filter(effect -> effect != Effect.CUT).toList();

  /** Whether no message passes. */
  public static boolean blocks(LinkRule rule) {
    return rule.getCut() || rule.getLoss() >= 1;
  }

  /** For pictures: {@code 200 ±50 ms, 20 % lost}; only {@code cut} if no message passes. */
  public static String shortWords(LinkRule rule) {
    return String.join(", ", eachInShort(rule));
  }

  /** The same, with one item for each effect. */
  public static List<String> eachInShort(LinkRule rule) {
    if (blocks(rule)) {
      return List.of(Effect.CUT.shortWords);
    }
    String varying = rule.getDelayMillis() + " ±" + rule.getJitterMillis() + " ms";
    boolean varies = rule.getJitterMillis() > 0;
    return words(rule, effect -> effect == Effect.DELAY && varies ? varying : effect.shortWords);
  }

  /** For lists: {@code delayed by 200 +- 50 ms, 20 % lost}; empty without a fault. */
  public static String longWords(LinkRule rule) {
    return String.join(", ", words(rule, effect -> effect.longWords));
  }

  /** Continues a sentence about the link: {@code loses 20 % of messages}. */
  public static String clause(LinkRule rule) {
    List<String> words = words(rule, effect -> effect.clause);
    return words.isEmpty() ? "has no fault" : String.join(", ", words);
  }

  /** {@code 200 ms} or {@code 200 +- 50 ms}. */
  public static String delay(int millis, int jitterMillis) {
    return millis + (jitterMillis > 0 ? " +- " + jitterMillis : "") + " ms";
  }

  /** {@code 20 %} or {@code 0.5 %}. Whole percents would show a rare loss as none. */
  public static String percent(double fraction) {
    BigDecimal percent = new BigDecimal(fraction * 100, MathContext.DECIMAL32);
    return percent.stripTrailingZeros().toPlainString() + " %";
  }

  private static List<String> words(LinkRule rule, Function<Effect, String> pattern) {
    return Stream.of(Effect.values())
        .filter(effect -> effect.isSetIn(rule))
        .map(effect -> pattern.apply(effect).formatted(effect.amount(rule)))
        .toList();
  }
}
