package sandstore.lab.explain;

import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;

/**
 * The answer to a question.
 *
 * @param says one sentence, without a full stop
 * @param chain the events that support the answer, oldest first
 * @param details further facts, one line each
 */
public record Explanation(String says, List<Citation> chain, List<String> details) {
  public Explanation(String says, List<Citation> chain) {
    this(says, chain, List.of());
  }

  /** Puts these lines before the other details. */
  Explanation withDetails(List<String> lines) {
    return new Explanation(says, chain, Stream.concat(lines.stream(), details.stream()).toList());
  }

  /** One step of the chain. */
  public record Citation(LabEvent event, String says) {
    Citation(LabEvent event) {
      this(event, EventSentence.of(event.event()));
    }

    /** {@code e1234}. */
    public String id() {
      return "e" + event.order();
    }
  }
}
