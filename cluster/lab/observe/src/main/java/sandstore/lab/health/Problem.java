// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.wire.NodeId;

/**
 * One thing that is wrong with the cluster. All texts are free of styles and control characters.
 *
 * @param kind the name of the problem
 * @param headline a few words for a top line, such as {@code node2 is dead}
 * @param consequence a sentence that says what the problem means for the user; it needs no headline
 * @param causes one clause for each known cause
 * @param advice introduces the remedy, such as {@code to fix it}. Without a remedy, it says what to
 *     do or to wait for, or is empty
 * @param remedy the commands to type, in order
 * @param discards the data that following the advice gives up, as a noun phrase; empty if none
 * @param nodes the nodes that have or cause the problem
 * @param plural for a problem of one node: the words if more nodes have it; else null
 * @param outage what fails, if the kind is {@code NO_WRITES}
 */
@JsonPropertyOrder(alphabetic = true)
public record Problem(
    @JsonProperty("problem") ProblemKind kind,
    String headline,
    String consequence,
    List<String> causes,
    String advice,
    List<String> remedy,
    String discards,
    List<NodeId> nodes,
    @JsonIgnore @Nullable Plural plural,
    @JsonIgnore Outage outage) {
  static final String TO_FIX = "to fix it";

  /**
   * The words for a problem that several nodes have.
   *
   * @param predicate follows the names of several nodes, such as {@code are drained}; may be empty
   * @param ofEachNode the headline if all nodes have the problem
   */
  public record Plural(String predicate, String ofEachNode) {}

  /** The requests that fail although a leader works. */
  public enum Outage {
    /** The kind of the problem says it. */
    BY_KIND,
    /** Only in some folders with a policy, or only of large files. */
    SOME_WRITES,
    WRITES,
    READS_AND_WRITES
  }

  /** Copies the lists, without duplicates. */
  public Problem {
    causes = causes.stream().map(Style::sanitize).distinct().toList();
    remedy = remedy.stream().distinct().toList();
    nodes = nodes.stream().distinct().sorted().toList();
  }

  Problem(ProblemKind kind, String headline, String consequence) {
    this(
        kind, headline, consequence, List.of(), "", List.of(), "", List.of(), null, Outage.BY_KIND);
  }

  /** A fault whose sentence is its headline, followed by its effect. */
  static Problem fault(ProblemKind kind, String headline, String effect) {
    return new Problem(kind, headline, headline + ", so " + effect);
  }

  /** The severity of its kind. */
  @JsonProperty
  public ProblemKind.Severity severity() {
    return kind.severity();
  }

  /** The advice with its commands, and what they discard, in one line. It may be empty. */
  public String recommendation() {
    return instruction() + (discards.isEmpty() ? "" : " (this discards " + discards + ")");
  }

  boolean hasHarmlessRemedy() {
    return !remedy.isEmpty() && discards.isEmpty();
  }

  /** The advice with its commands: {@code to fix it: heal; start node2}. It may be empty. */
  String instruction() {
    return remedy.isEmpty() ? advice : advice + ": " + String.join("; ", remedy);
  }

  /** The consequence, followed by the causes in brackets. */
  public String sentence() {
    return causes.isEmpty() ? consequence : consequence + " (" + String.join("; ", causes) + ")";
  }

  /** The sentence and the recommendation in one line. */
  public String withRecommendation() {
    return recommendation().isEmpty() ? sentence() : sentence() + "; " + recommendation();
  }

  Problem on(List<NodeId> affected) {
    return new Problem(
        kind, headline, consequence, causes, advice, remedy, discards, affected, plural, outage);
  }

  Problem on(NodeId node, @Nullable Plural words) {
    return new Problem(
        kind,
        headline,
        consequence,
        causes,
        advice,
        remedy,
        discards,
        List.of(node),
        words,
        outage);
  }

  Problem stopping(Outage requests) {
    return new Problem(
        kind, headline, consequence, causes, advice, remedy, discards, nodes, plural, requests);
  }

  Problem because(List<String> more) {
    return new Problem(
        kind,
        headline,
        consequence,
        Stream.concat(causes.stream(), more.stream()).toList(),
        advice,
        remedy,
        discards,
        nodes,
        plural,
        outage);
  }

  Problem advise(String words, List<String> commands) {
    return new Problem(
        kind,
        headline,
        consequence,
        causes,
        words,
        commands,
        LastResort.discardedBy(commands),
        nodes,
        plural,
        outage);
  }

  /**
   * Says what the advice discards in this state, such as {@code the writes that only node1 has}.
   * The last command of the remedy must be the one that completes the loss. Call it after the
   * advice is set; {@link LastResort} then puts the remedy last.
   */
  Problem discarding(String data) {
    return new Problem(
        kind, headline, consequence, causes, advice, remedy, data, nodes, plural, outage);
  }

  Problem fixedBy(String command) {
    return advise(TO_FIX, List.of(command));
  }

  /** Sets the advice for the case that no command helps. */
  Problem otherwise(String words) {
    return remedy.isEmpty() ? advise(words, List.of()) : this;
  }

  /**
   * Takes the causes, the nodes and the remedy from the faults behind this problem. It takes a
   * remedy that discards data only if there is no other.
   */
  Problem causedBy(List<Problem> faults, String purpose) {
    List<Problem> harmless = faults.stream().filter(Problem::hasHarmlessRemedy).toList();
    List<Problem> chosen =
        harmless.isEmpty()
            ? faults.stream().filter(fault -> !fault.remedy.isEmpty()).toList()
            : harmless;
    List<String> commands = chosen.stream().flatMap(fault -> fault.remedy.stream()).toList();
    return because(faults.stream().map(Problem::headline).toList())
        .on(faults.stream().flatMap(fault -> fault.nodes.stream()).toList())
        .advise(commands.isEmpty() ? "" : purpose, commands)
        .discarding(LastResort.join(chosen.stream().map(Problem::discards)));
  }
}
