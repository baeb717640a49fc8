// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.source;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The files that the code of one file uses directly. */
record FileReferences(SourceFolder folder, String file) {
  private static final Pattern STRING = Pattern.compile("\"([^\"\\n]*)\"");
  private static final Pattern PYTHON_IMPORT =
      Pattern.compile(
          "(?m)(?:^|[;:])[ \\t]*(?:from[ \\t]+([\\w.]+)[ \\t]+)?import\\b[ \\t]*(\\([^)]*|[^;\\n]*)",
          Pattern.UNICODE_CHARACTER_CLASS);
  private static final Pattern PYTHON_LOAD =
      Pattern.compile("(?:import_module|__import__)\\(\"([\\w.]+)\"");
  private static final Pattern PYTHON_PATH = Pattern.compile("sys\\.path\\b(.*)");
  private static final Pattern JAVA_NAME =
      Pattern.compile("\"[^\"]*\"|([\\p{L}_$][\\p{L}\\p{N}_$.]*)");
  private static final Pattern JAVA_TYPE =
      Pattern.compile("\\b(?:class|record|enum|interface)\\s+([\\p{L}\\p{N}_$]+)");
  private static final Pattern JAVA_PACKAGE = Pattern.compile("import\\s+([\\w.]+\\.)\\*");
  private static final Pattern LOAD =
      Pattern.compile("\\b(?:require\\w*|import|from|load|mod)\\b[ (]*\"?([\\w./-]+)[\";]");
  private static final Pattern GO_IMPORTS = Pattern.compile("\\bimport\\s*(\\([^)]*|[^\\n]*)");
  private static final Pattern GO_MODULE = Pattern.compile("(?m)^module\\s+\"?([^\\s\"]+)");

  Stream<String> files() {
    SourceCode code = folder.code(file);
    Stream<String> imported =
        switch (code.syntax()) {
          case PYTHON -> python(code);
          case JAVA -> java(code);
          case JAVASCRIPT -> Stream.concat(loaded(code), near("package.json", folder::file));
          case GO -> go(code);
          case SHELL -> new ShellReferences(this).files(code.code());
          case LIKE_C, LIKE_RUBY -> loaded(code);
          case GO_MODULE, DATA -> Stream.empty();
        };
    return Streams.concat(
        imported,
        inStrings().filter(path -> ProgramSources.isSource(path) || path.endsWith(".json")),
        code.included().stream().flatMap(path -> near(path, folder::filesAt)));
  }

  /** The files whose path, with its ending, is a whole string. */
  Stream<String> inStrings() {
    SourceCode code = folder.code(file);
    return code.syntax() == SourceCode.Syntax.SHELL
        ? Stream.empty()
        : code.all(STRING)
            .filter(path -> path.contains("."))
            .distinct()
            .flatMap(path -> near(path, folder::file));
  }

  /** A path begins at the folder of the file, or at a folder above it. */
  Stream<String> near(String path, Function<String, Stream<String>> find) {
    return SourceFolder.foldersAbove(file).stream().flatMap(start -> find.apply(start + path));
  }

  private Stream<String> python(SourceCode code) {
    List<String> modules = new ArrayList<>(code.all(PYTHON_LOAD).toList());
    for (MatchResult line : PYTHON_IMPORT.matcher(code.code()).results().toList()) {
      String from = line.group(1) == null ? "" : line.group(1) + ".";
      for (String name : Splitter.on(',').trimResults().split(line.group(2).replace("(", ""))) {
        modules.add(from + name.replaceFirst("(?s)\\s.*", ""));
      }
    }
    List<String> roots = new ArrayList<>(List.of(""));
    code.all(PYTHON_PATH)
        .flatMap(line -> STRING.matcher(line).results())
        .forEach(root -> roots.add("./" + root.group(1) + "/"));
    return modules.stream()
        .flatMap(FileReferences::beginnings)
        .filter(path -> !path.equals("*"))
        .flatMap(path -> Stream.of(path + ".py", path + "/__init__.py"))
        .flatMap(path -> roots.stream().map(root -> root + path))
        .flatMap(path -> near(path, folder::filesAt));
  }

  /** For {@code a.b.c}: {@code a}, {@code a/b} and {@code a/b/c}. */
  static Stream<String> beginnings(String dotted) {
    List<String> names = Splitter.on('.').omitEmptyStrings().splitToList(dotted);
    return IntStream.rangeClosed(1, Math.min(names.size(), SourceFolder.MAX_DEPTH))
        .mapToObj(count -> String.join("/", names.subList(0, count)));
  }

  private Stream<String> java(SourceCode code) {
    Set<String> own = code.all(JAVA_TYPE).collect(Collectors.toSet());
    List<String> packages = Stream.concat(Stream.of(""), code.all(JAVA_PACKAGE)).toList();
    return code.all(JAVA_NAME)
        .filter(Objects::nonNull)
        .distinct()
        .flatMap(name -> packages.stream().map(start -> start + name))
        .flatMap(FileReferences::beginnings)
        .distinct()
        .filter(path -> !own.contains(path))
        .flatMap(path -> near(path + ".java", folder::file))
        .filter(used ->
            folder.code(used).all(JAVA_TYPE).anyMatch(type -> used.endsWith(type + ".java")));
  }

  /** An import of JavaScript, Ruby or Rust can leave out the ending. */
  private Stream<String> loaded(SourceCode code) {
    String own = file.substring(Math.max(0, file.lastIndexOf('.')));
    return code.all(LOAD)
        .flatMap(path -> Stream.of(own, ".js", ".json", "/index.js", "/mod.rs").map(path::concat))
        .flatMap(path -> near(path, folder::file));
  }

  private Stream<String> go(SourceCode code) {
    String here = SourceFolder.parentOf(file);
    Stream<String> packages =
        code.all(GO_IMPORTS)
            .flatMap(imports -> STRING.matcher(imports).results())
            .flatMap(name -> goFolders(name.group(1)))
            .flatMap(path -> new GoPackage(folder, path).files());
    return Streams.concat(
        new GoPackage(folder, here).helpersOf(file),
        packages,
        near("go.mod", folder::file),
        near("go.sum", folder::file));
  }

  /** An import is relative, or begins with the name of the module. */
  private Stream<String> goFolders(String name) {
    if (name.startsWith(".")) {
      return Stream.of(SourceFolder.simplified(SourceFolder.parentOf(file) + name) + "/");
    }
    return near("go.mod", folder::file)
        .flatMap(mod ->
            folder
                .code(mod)
                .all(GO_MODULE)
                .filter(module -> name.startsWith(module + "/"))
                .map(module ->
                    SourceFolder.parentOf(mod) + name.substring(module.length() + 1) + "/"));
  }
}
