// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.advice;

import static com.google.common.base.Verify.verify;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What each file may contain.
 *
 * <ul>
 *   <li>A file has the bytes of its last acknowledged write, or of a later write with an unknown
 *       outcome.
 *   <li>A loss needs both: {@code why} has announced it, and a node has discarded log entries.
 *   <li>Nothing excuses bytes that no write had, or those of a write that definitely failed.
 * </ul>
 *
 * <p>A failed check throws a {@code VerifyException}, so that no wait repeats it.
 */
final class OwedFiles {
  /** The losses that {@code why} can announce, the smallest first. */
  enum Loss {
    NONE,
    /** The writes that some node lacks. */
    RECENT_WRITES,
    ALL_FILES
  }

  private static final String ABSENT = "no file";

  /** The states that one path may have had. */
  private static final class PathStates {
    /** The oldest first; each is the hash of a content, or {@link #ABSENT}. */
    final List<String> all = new ArrayList<>(List.of(ABSENT));

    /** The path has the state at this index, or a later one. */
    int owed;

    /** The index of the newest state that was in every log. */
    int replicated;

    void add(String state, boolean acknowledged) {
      all.add(state);
      if (acknowledged) {
        owed = all.size() - 1;
      }
    }

    void fallBackTo(int index) {
      owed = Math.min(owed, index);
      replicated = Math.min(replicated, index);
    }
  }

  private final Map<String, PathStates> paths = new TreeMap<>();
  private Loss announced = Loss.NONE;
  private boolean mayHaveLostAll;

  /** Notes a put and its exit status. */
  void wrote(String file, byte[] content, int status) {
    if (status == 0 || status == 3) {
      states(file).add(hash(content), status == 0);
    }
  }

  /** Every node has all writes so far, so only the loss of all logs can take them. */
  void replicated() {
    paths.values().forEach(states -> states.replicated = states.owed);
  }

  /**
   * Notes an answer of {@code why}. It can announce a loss just before or just after the step that
   * causes it.
   *
   * @param discarded whether a node has discarded log entries since the previous answer
   */
  void answered(Loss loss, boolean discarded) {
    Loss excused = Stream.of(announced, loss).max(Comparator.naturalOrder()).orElseThrow();
    announced = loss;
    if (discarded && excused != Loss.NONE) {
      mayHaveLostAll |= excused == Loss.ALL_FILES;
      for (PathStates states : paths.values()) {
        states.fallBackTo(excused == Loss.ALL_FILES ? 0 : states.replicated);
      }
    }
  }

  boolean mayHaveLostAll() {
    return mayHaveLostAll;
  }

  /** The file, or each file below the folder, may have any of its versions now. */
  void restored(String path) {
    paths.keySet().stream()
        .filter(file -> Path.of(file).startsWith(path))
        .forEach(file -> states(file).fallBackTo(1));
  }

  void removed(String file, boolean acknowledged) {
    states(file).add(ABSENT, acknowledged);
  }

  /** No version of the file has a higher number, unless it was restored. */
  int writes(String file) {
    return states(file).all.size() - 1;
  }

  /** Checks a local copy of the whole store that may be out of date. */
  void requireWrittenBytes(Path copy) throws IOException {
    hashes(copy)
        .forEach((file, hash) ->
            verify(states(file).all.contains(hash), "no write gave %s its bytes", file));
  }

  /** Checks a local copy of the whole, healthy store. */
  void requireOwedBytes(Path copy) throws IOException {
    Map<String, String> found = hashes(copy);
    for (String file : Sets.union(paths.keySet(), found.keySet()).immutableCopy()) {
      PathStates states = states(file);
      String state = found.getOrDefault(file, ABSENT);
      verify(
          states.all.lastIndexOf(state) >= states.owed,
          "expected one of %s at %s, but found %s",
          states.all.subList(states.owed, states.all.size()),
          file,
          state);
    }
  }

  private PathStates states(String file) {
    return paths.computeIfAbsent(file, unused -> new PathStates());
  }

  private static Map<String, String> hashes(Path copy) throws IOException {
    Map<String, String> hashes = new TreeMap<>();
    try (Stream<Path> all = Files.walk(copy)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        hashes.put("/" + copy.relativize(file), hash(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  private static String hash(byte[] content) {
    return Hashing.sha256().hashBytes(content).toString();
  }
}
