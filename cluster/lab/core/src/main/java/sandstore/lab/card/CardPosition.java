// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.card;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Strings;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a card stands. Its text is that of the prompt: {@code elections 2/4 ?}.
 *
 * @param name of the lesson or quiz; empty if there is none
 * @param place within it, such as {@code 2/4} or {@code done}; may be empty
 */
public record CardPosition(String name, String place, Status status) {
  public static final CardPosition NONE = new CardPosition("", "");

  private static final Pattern TEXT =
      Pattern.compile("(?s)(.*?)(?: ([0-9/]+|done|goal|final))?( \\?| \\.\\.)?");

  /** What the lesson waits for. */
  public enum Status {
    SHOWN(""),
    /** A question is open. */
    ASKING(" ?"),
    /** The lesson prepares its cluster, so its events are no news. */
    PREPARING(" ..");

    private final String sign;

    Status(String sign) {
      this.sign = sign;
    }
  }

  /** A position at which no question is open. */
  public CardPosition(String name, String place) {
    this(name, place, Status.SHOWN);
  }

  /** Reads the form in which all releases send a position to an attached terminal. */
  public static CardPosition parse(String text) {
    Matcher parts = TEXT.matcher(text);
    checkArgument(parts.matches());
    Status status =
        Stream.of(Status.values())
            .filter(one -> one.sign.equals(parts.group(3)))
            .findFirst()
            .orElse(Status.SHOWN);
    return new CardPosition(parts.group(1), Strings.nullToEmpty(parts.group(2)), status);
  }

  public CardPosition asking() {
    return new CardPosition(name, place, Status.ASKING);
  }

  public CardPosition withoutQuestion() {
    return status == Status.ASKING ? new CardPosition(name, place) : this;
  }

  @Override
  public String toString() {
    return name + (place.isEmpty() ? "" : " " + place) + status.sign;
  }
}
