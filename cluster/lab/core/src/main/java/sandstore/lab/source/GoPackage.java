// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.source;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Go files of one folder, which may hold several programs, such as a Raft and a part. */
record GoPackage(SourceFolder folder, String path) {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+(\\w+)");
  private static final Pattern DECLARED =
      Pattern.compile("(?m)^(?:func|type|var|const)[ \\t]+(\\w+)");
  private static final Pattern GROUP = Pattern.compile("(?ms)^(?:type|var|const)\\s*\\((.*?)^\\)");
  private static final Pattern GROUP_MEMBER = Pattern.compile("(?m)^(?:\\t| {2,4})(\\w+)");
  private static final Pattern RECEIVER =
      Pattern.compile("(?m)^func\\s*\\((?:\\w+\\s+)?\\*?(\\w+)[^)]*\\)\\s*(\\w+)");
  private static final Pattern NAME = Pattern.compile("\"[^\"]*\"|(\\.?\\w+)");

  /** All its files, without tests. */
  Stream<String> files() {
    return folder.filesIn(path).filter(file -> file.endsWith(".go") && !file.endsWith("_test.go"));
  }

  /** The files of the same package that have no main, and that not only another main uses. */
  Stream<String> helpersOf(String main) {
    if (!isMain(main)) {
      return Stream.empty();
    }
    List<String> helpers =
        files()
            .filter(
                file -> !isMain(file) && folder.code(file).all(PACKAGE).anyMatch("main"::equals))
            .toList();
    Set<String> own = usedBy(main, helpers);
    Set<String> foreign = new HashSet<>();
    files().filter(this::isMain).forEach(other -> foreign.addAll(usedBy(other, helpers)));
    return helpers.stream().filter(file -> own.contains(file) || !foreign.contains(file));
  }

  boolean isMain(String file) {
    return folder.code(file).all(DECLARED).anyMatch("main"::equals);
  }

  /** A program uses a file that declares one of the names which the program lacks. */
  private Set<String> usedBy(String main, List<String> helpers) {
    Set<String> used = new HashSet<>();
    Set<String> names = new HashSet<>();
    Set<String> declared = new HashSet<>();
    for (List<String> added = List.of(main); !added.isEmpty(); ) {
      for (String file : added) {
        used.add(file);
        folder.code(file).all(NAME).filter(Objects::nonNull).forEach(names::add);
        declarations(file).forEach(declared::add);
      }
      added =
          helpers.stream()
              .filter(file -> !used.contains(file))
              .filter(file -> declarations(file).noneMatch(declared::contains))
              .filter(file ->
                  declarations(file)
                      .anyMatch(name -> names.containsAll(Splitter.on(' ').splitToList(name))))
              .toList();
    }
    return used;
  }

  /** A method has two words: {@code Node .send}. */
  private Stream<String> declarations(String file) {
    SourceCode code = folder.code(file);
    return Streams.concat(
            code.all(DECLARED),
            code.all(GROUP)
                .flatMap(group -> GROUP_MEMBER.matcher(group).results().map(m -> m.group(1))),
            RECEIVER.matcher(code.code()).results().map(m -> m.group(1) + " ." + m.group(2)))
        .filter(name -> !name.equals("_") && !name.equals("init"));
  }
}
