// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import sandstore.lab.syntax.UsageException;

/**
 * The answers of a class to one question. It knows no names, and shows no counts until it is
 * closed. Thread-safe.
 */
public final class ClassPoll {
  private static final int MAX_VOTERS = 10_000;

  private final String id = UUID.randomUUID().toString();
  private final String question;
  private final Map<String, String> choices;
  private final UnaryOperator<String> reader;
  private final Set<String> voters = new HashSet<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private boolean closed;

  /**
   * @param question Markdown
   * @param choices Markdown, by letter; empty if the question takes a number
   * @param reader returns the form under which an answer is counted, or throws a {@link
   *     UsageException}
   */
  public ClassPoll(String question, Map<String, String> choices, UnaryOperator<String> reader) {
    this.reader = reader;
    this.question = question;
    this.choices = choices;
  }

  /** Differs each time that a question is asked. */
  public String id() {
    return id;
  }

  public String question() {
    return question;
  }

  public Map<String, String> choices() {
    return choices;
  }

  /**
   * Counts an answer.
   *
   * @param voter a random word that one browser keeps
   * @throws UsageException if the answer is not counted
   */
  public synchronized void vote(String voter, String answer) {
    if (closed || voters.size() == MAX_VOTERS) {
      throw new UsageException("this question takes no more answers");
    }
    if (!choices.isEmpty() && !choices.containsKey(answer)) {
      throw new UsageException("the question has no such choice");
    }
    String choice = reader.apply(answer);
    if (!voters.add(voter)) {
      throw new UsageException("this browser has already answered");
    }
    counts.merge(choice, 1, Integer::sum);
  }

  /** How many browsers have answered. */
  public synchronized int answers() {
    return voters.size();
  }

  /**
   * Adds the hands that the teacher has counted, takes no more answers, and returns the counts by
   * letter.
   */
  public synchronized Map<String, Integer> close(Map<String, Integer> hands) {
    closed = true;
    hands.forEach((choice, n) -> counts.merge(choice, n, Integer::sum));
    return new TreeMap<>(counts);
  }

  /** The counts by letter; empty while the poll is open. */
  public synchronized Optional<Map<String, Integer>> result() {
    return closed ? Optional.of(new TreeMap<>(counts)) : Optional.empty();
  }
}
