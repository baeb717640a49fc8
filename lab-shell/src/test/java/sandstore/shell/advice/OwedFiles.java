// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** What each file may contain, after the acknowledged writes and the losses that were announced. */
final class OwedFiles {
  private final SetMultimap<String, String> written = HashMultimap.create();
  private final SetMultimap<String, String> allowed = HashMultimap.create();

  /** A write with an unknown outcome may have happened. */
  void wrote(String file, String firstLine, int status) {
    written.put(file, firstLine);
    if (status == 0) {
      allowed.replaceValues(file, Set.of(firstLine));
    } else if (status == 3 && allowed.containsKey(file)) {
      allowed.put(file, firstLine);
    }
  }

  /** Every node had the first files in its log, so only the loss of all logs can take them. */
  void accept(AdviceAnswer answer) {
    if (answer.says("all files (are|can be|will be) lost")) {
      allowed.clear();
    } else if (answer.has("lost_metadata")
        || answer.says("acknowledged writes (will|can) be lost")) {
      allowed.keySet().removeIf(file -> !file.endsWith("/first"));
    }
  }

  /** The file, or each one for the root, may have any of its versions now. */
  void restored(String path) {
    List.copyOf(allowed.keySet()).stream()
        .filter(file -> file.startsWith(path))
        .forEach(file -> allowed.putAll(file, written.get(file)));
  }

  void removed(String file) {
    allowed.removeAll(file);
  }

  /** No version of the file has a higher number, unless it was restored. */
  int writes(String file) {
    return written.get(file).size();
  }

  /** Compares with a local copy of the whole store. */
  void verify(Path copy) throws IOException {
    for (String file : allowed.keySet()) {
      Path local = copy.resolve(file.substring(1));
      assertThat(local).exists();
      assertThat(Set.copyOf(Files.readAllLines(local)))
          .as(file)
          .hasSize(1)
          .isSubsetOf(allowed.get(file));
    }
  }
}
