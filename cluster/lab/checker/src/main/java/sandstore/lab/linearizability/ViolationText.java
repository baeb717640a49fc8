package sandstore.lab.linearizability;

import com.google.common.base.Strings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;
import sandstore.lab.history.OperationType;

/**
 * Explains why an operation is impossible.
 *
 * @param whole all operations on the key
 * @param small the operations in the picture
 * @param possible the states that the culprit could have seen; empty if they are not known
 */
record ViolationText(SubHistory whole, SubHistory small, Operation culprit, Set<Object> possible) {
  private static final int MAX_VALUES = 3;

  List<String> sentences() {
    return Stream.of(observation() + alternatives(), why()).filter(s -> !s.isEmpty()).toList();
  }

  private String observation() {
    String who = "Client " + culprit.client();
    String of = culprit.key().isEmpty() ? "" : " of " + culprit.key();
    return switch (culprit.type()) {
      case READ ->
          culprit.answer().get(0).isNil() && culprit.key().startsWith("/")
              ? who + " found nothing at " + culprit.key()
              : who + " read " + culprit.answer().get(0) + of;
      case MEMBERS -> who + " read " + HistoryValue.shown(culprit.answer()) + of;
      case CAS ->
          who
              + (culprit.mismatch() ? "'s cas did not find " : "'s cas found ")
              + culprit.argument();
      case ACQUIRE -> who + " acquired the lock";
      case RELEASE -> who + " released the lock";
      case RENAME -> who + " renamed " + culprit.key();
      default -> who + " did " + culprit.shown();
    };
  }

  private String alternatives() {
    if (possible.isEmpty()) {
      return ", which no order of the operations explains.";
    }
    if (possible.stream().anyMatch(s -> small.model().after(s, culprit) != null)) {
      return ". That alone is possible, but not together with the other answers.";
    }
    List<String> values =
        possible.stream().map(s -> small.model().answer(s, culprit)).distinct().sorted().toList();
    if (small.model() instanceof Mutex) {
      return ", but it was " + String.join(" or ", values) + " all the time.";
    }
    String some = String.join(" or ", values.subList(0, Math.min(MAX_VALUES, values.size())));
    String more = values.size() > MAX_VALUES ? " or " + (values.size() - MAX_VALUES) + " more" : "";
    String was = values.size() == 1 ? "the only possible value was " : "the value was one of ";
    return ", but between its call and its answer " + was + some + more + ".";
  }

  private String why() {
    HistoryValue seen = culprit.seen();
    if (seen == null || !(small.model() instanceof Register)) {
      return "";
    }
    if (whole.has(OperationType.APPEND)) {
      return missingAppends(seen.text());
    }
    List<Operation> writers =
        whole.filter(o -> o.number() != culprit.number() && seen.equals(o.written())).operations();
    boolean start = whole.starts().contains(seen);
    if (writers.isEmpty() && !start) {
      return "No client wrote " + seen + ".";
    }
    if (!start && writers.stream().allMatch(culprit::precedes)) {
      return seen + " was written only after that.";
    }
    return small.operations().stream()
        .filter(o -> o.precedes(culprit) && o.outcome() == Outcome.OK)
        .filter(o -> valueAfter(o) != null && !seen.equals(valueAfter(o)))
        .reduce((a, b) -> a.returned() > b.returned() ? a : b)
        .map(o -> overwritten(seen, o))
        .orElse("");
  }

  private static @Nullable HistoryValue valueAfter(Operation o) {
    return o.written() == null ? o.seen() : o.written();
  }

  /** Compares the text that was read with the possible texts. */
  private String missingAppends(String seen) {
    List<String> texts = possible.stream().map(state -> ((HistoryValue) state).text()).toList();
    String common = texts.stream().reduce(Strings::commonPrefix).orElse("");
    if (common.length() > seen.length() && common.startsWith(seen)) {
      HistoryValue added = HistoryValue.text(common.substring(seen.length()));
      return "The read is stale: by then at least " + added + " had been appended.";
    }
    int same = texts.stream().mapToInt(t -> Strings.commonPrefix(seen, t).length()).max().orElse(0);
    return same == 0 || same == seen.length()
        ? ""
        : "After " + HistoryValue.text(seen.substring(0, same)) + " it differs from all of them.";
  }

  private static String overwritten(HistoryValue seen, Operation last) {
    return "%s was gone by then: %s of client %s returned before this call, and no write restored %s."
        .formatted(seen, last.shown(), last.client(), seen);
  }
}
