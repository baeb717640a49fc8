package sandstore.lab.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.history.HistoryRecorder.EventPair;
import sandstore.lab.history.Operation.Outcome;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.OperationFailed;
import sandstore.proto.OperationOk;
import sandstore.proto.OperationUnknown;
import sandstore.wire.text.English;

/**
 * Converts file operations to register operations. A path holds a content, identified by its
 * SHA-256, or nil. A put is a write, and a remove writes nil. A get or stat is a read, and "not
 * found" reads nil. A failed compare-and-set reads the content that it found.
 *
 * <p>An operation on a folder becomes one operation for each known path below it. The conversion
 * skips the folders themselves, range reads, stale reads, and failures that say nothing about a
 * path.
 */
final class FileOperations {
  private final List<Operation> all = new ArrayList<>();
  private final TreeSet<String> paths = new TreeSet<>();
  private final Map<Long, String> contents = new HashMap<>();
  private final Set<Long> ambiguous = new HashSet<>();
  private final Map<String, HistoryValue> labelled = new HashMap<>();
  private final List<Long> lanes = new ArrayList<>();
  private int leftOut;

  FileOperations(List<EventPair> pairs) {
    pairs.forEach(this::index);
    pairs.forEach(this::add);
  }

  List<Operation> all() {
    return all;
  }

  List<String> remarks() {
    String count = English.count(leftOut, "operation");
    String reason = "folder operations, range reads, stale reads or failed calls";
    return leftOut == 0 ? List.of() : List.of("skipped " + count + " (" + reason + ")");
  }

  /** Whether the operation has read a content that is known only by its etag. */
  static boolean readsOnlyEtag(Operation operation) {
    return operation.answer().stream().anyMatch(value -> value.kind() == HistoryValue.Kind.WORD);
  }

  private void index(EventPair pair) {
    Event e = pair.answer();
    paths.add(pair.call().getOperationInvoked().getPath());
    if (e.hasOperationOk()) {
      OperationOk ok = e.getOperationOk();
      if (ok.getKind().equals("rename")) {
        paths.add(ok.getValue());
        return;
      }
      boolean known = ok.getEtag() != 0 && !ok.getValue().isEmpty();
      String before = known ? contents.put(ok.getEtag(), ok.getValue()) : null;
      if (before != null && !before.equals(ok.getValue())) {
        ambiguous.add(ok.getEtag()); // in a split brain, two contents can get the same etag
      }
      label(ok.getValue(), ok.getShown(), ok.getTyped());
    } else if (e.hasOperationUnknown()) {
      OperationUnknown unknown = e.getOperationUnknown();
      if (unknown.getKind().equals("rename")) {
        paths.add(unknown.getValue());
      } else {
        label(unknown.getValue(), unknown.getShown(), unknown.getTyped());
      }
    }
  }

  private void label(String sha256, String shown, boolean typed) {
    if (!sha256.isEmpty() && !shown.isEmpty()) {
      HistoryValue content = HistoryValue.content(sha256);
      String label = "\"" + shown + "\"";
      labelled.put(sha256, typed ? content.shownAs(label) : content.privatelyShownAs(label));
    }
  }

  private HistoryValue content(String sha256) {
    return labelled.computeIfAbsent(sha256, HistoryValue::content);
  }

  private void add(EventPair pair) {
    Event e = pair.answer();
    int before = all.size();
    if (e.hasOperationOk()) {
      ok(pair, e.getOperationOk());
    } else if (e.hasOperationFailed()) {
      failed(pair, e.getOperationFailed());
    } else {
      unknown(pair, e.getOperationUnknown());
    }
    leftOut += all.size() == before ? 1 : 0;
  }

  private void ok(EventPair pair, OperationOk ok) {
    String sha = ok.getValue().isEmpty() ? sha256Of(ok.getEtag()) : ok.getValue();
    // If no client saw the whole content, as after an append, the etag identifies it.
    HistoryValue value = sha.isEmpty() ? HistoryValue.word("etag " + ok.getEtag()) : content(sha);
    switch (ok.getKind()) {
      case "put", "append", "copy", "restore" ->
          emit(pair, OperationType.WRITE, ok.getPath(), value);
      case "get", "stat", "manifest" -> {
        if (!ok.getStale() && ok.getEtag() != 0) {
          emit(pair, OperationType.READ, ok.getPath(), value);
        }
      }
      case "remove" -> remove(pair, ok.getPath());
      case "rm" -> emit(pair, OperationType.WRITE, ok.getPath(), HistoryValue.NIL); // one key
      case "rename" -> rename(pair, ok.getPath(), ok.getValue());
      default -> {}
    }
  }

  /** The hash that any answer gave for this version; empty if it is not known. */
  private String sha256Of(long etag) {
    return ambiguous.contains(etag) ? "" : contents.getOrDefault(etag, "");
  }

  private void failed(EventPair pair, OperationFailed failed) {
    Failure failure = failed.getFailure();
    if (failed.getStale()) {
      return;
    }
    boolean readsOrRemoves =
        Set.of("get", "getRange", "stat", "remove", "rm").contains(failed.getKind());
    if (failure.getCode() == Failure.Code.NOT_FOUND && readsOrRemoves) {
      emit(pair, OperationType.READ, failed.getPath(), HistoryValue.NIL);
    } else if (failure.getCode() == Failure.Code.ETAG_MISMATCH) {
      long etag = failure.getEtag();
      String sha = sha256Of(etag);
      if (etag == 0 || !sha.isEmpty()) {
        emit(
            pair,
            OperationType.READ,
            failed.getPath(),
            etag == 0 ? HistoryValue.NIL : content(sha));
      }
    }
  }

  /** Also handles an operation that has no answer yet. */
  private void unknown(EventPair pair, OperationUnknown unknown) {
    String kind = pair.call().getOperationInvoked().getKind();
    String path = pair.call().getOperationInvoked().getPath();
    if (kind.equals("remove")) {
      remove(pair, path);
    } else if (kind.equals("rm")) {
      emit(pair, OperationType.WRITE, path, HistoryValue.NIL);
    } else if (!unknown.getValue().isEmpty()) {
      switch (kind) {
        case "put", "append" -> emit(pair, OperationType.WRITE, path, content(unknown.getValue()));
        case "rename" -> rename(pair, path, unknown.getValue());
        default -> {}
      }
    }
  }

  private void remove(EventPair pair, String path) {
    emit(pair, OperationType.WRITE, path, HistoryValue.NIL);
    below(path).forEach(inner -> emit(pair, OperationType.WRITE, inner, HistoryValue.NIL));
  }

  private void rename(EventPair pair, String from, String to) {
    Set<String> suffixes = new LinkedHashSet<>();
    below(from).forEach(path -> suffixes.add(path.substring(from.length())));
    below(to).forEach(path -> suffixes.add(path.substring(to.length())));
    for (String suffix : suffixes.isEmpty() ? Set.of("") : suffixes) {
      emit(pair, OperationType.RENAME, from + suffix, HistoryValue.text(to + suffix));
    }
  }

  private Set<String> below(String folder) {
    return folder.equals("/") ? Set.of() : paths.subSet(folder + "/", folder + "0");
  }

  /** The value is the answer of a read, or the argument of another operation. */
  private void emit(EventPair pair, OperationType type, String path, HistoryValue value) {
    boolean answered = pair.answer().hasOperationOk() || pair.answer().hasOperationFailed();
    long invoked = pair.call().getNanos();
    long returned = answered ? pair.answer().getNanos() : Operation.NEVER;
    String client = Integer.toString(lane(invoked, returned));
    List<HistoryValue> arguments = type.reads() ? List.of() : List.of(value);
    List<HistoryValue> answer = type.reads() ? List.of(value) : List.of();
    Operation open = Operation.invoke(client, type, path, arguments, invoked, invoked);
    all.add(answered ? open.complete(Outcome.OK, answer, returned, returned) : open);
  }

  /** The lab's client runs operations concurrently. Each gets the first free client number. */
  private int lane(long invoked, long returned) {
    for (int i = 0; i < lanes.size(); i++) {
      if (lanes.get(i) < invoked) {
        lanes.set(i, returned);
        return i + 1;
      }
    }
    lanes.add(returned);
    return lanes.size();
  }
}
