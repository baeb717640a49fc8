package sandstore.lab.linearizability;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;
import sandstore.lab.history.Operation.Outcome;
import sandstore.lab.history.OperationType;

/**
 * A register with appends that uses later reads to cut the search.
 *
 * <p>Ten concurrent appends have 3,628,800 orders, and each gives a different text. Two facts
 * exclude most of them:
 *
 * <ul>
 *   <li>Between two writes, a text only grows. If it is not a prefix of any text that was read, no
 *       client reads it before the next write. All such texts are equivalent.
 *   <li>If a read contains a part that was appended once, the text after that append is the prefix
 *       of the read that ends with this part. For this, all parts must begin with the same
 *       character, and must not contain it elsewhere.
 * </ul>
 *
 * @param read all texts that were read
 * @param prefixes that prefix, for each part that was written once and read
 */
record LookaheadAppendRegister(NavigableSet<String> read, Map<String, String> prefixes)
    implements Model {
  private static final Register REGISTER = new Register();

  static LookaheadAppendRegister of(SubHistory history) {
    NavigableSet<String> read = new TreeSet<>();
    List<String> parts = new ArrayList<>();
    for (Operation o : history.operations()) {
      if (!o.is(OperationType.READ)) {
        parts.add(o.argument().text());
      } else if (o.outcome() == Outcome.OK) {
        read.add(o.answer().get(0).text());
      }
    }
    return new LookaheadAppendRegister(read, prefixes(history.starts(), parts, read));
  }

  private static Map<String, String> prefixes(
      List<Object> starts, List<String> parts, Set<String> read) {
    if (parts.get(0).isEmpty()) {
      return Map.of();
    }
    char mark = parts.get(0).charAt(0);
    boolean inStart = starts.stream().anyMatch(s -> ((HistoryValue) s).text().indexOf(mark) >= 0);
    if (inStart || parts.stream().anyMatch(part -> part.lastIndexOf(mark) != 0)) {
      return Map.of();
    }
    Multiset<String> writes = HashMultiset.create(parts);
    Map<String, String> prefixes = new HashMap<>();
    for (String text : read) {
      int from = text.indexOf(mark);
      while (from >= 0) {
        int next = text.indexOf(mark, from + 1);
        int to = next < 0 ? text.length() : next;
        String part = text.substring(from, to);
        if (writes.count(part) == 1) {
          prefixes.putIfAbsent(part, text.substring(0, to));
        }
        from = next;
      }
    }
    return prefixes;
  }

  @Override
  public String name() {
    return REGISTER.name();
  }

  @Override
  public @Nullable Object after(Object state, Operation o) {
    if (o.is(OperationType.READ)) {
      return REGISTER.after(state, o);
    }
    String part = o.argument().text();
    String must = prefixes.get(part);
    boolean unread = o.is(OperationType.APPEND) && state.equals(Register.UNREAD);
    String becomes = o.is(OperationType.APPEND) ? ((HistoryValue) state).text() + part : part;
    if (must != null) {
      return !unread && must.equals(becomes) ? HistoryValue.text(becomes) : null;
    }
    return unread || !isPrefixOfRead(becomes) ? Register.UNREAD : HistoryValue.text(becomes);
  }

  private boolean isPrefixOfRead(String text) {
    String next = read.ceiling(text);
    return next != null && next.startsWith(text);
  }
}
