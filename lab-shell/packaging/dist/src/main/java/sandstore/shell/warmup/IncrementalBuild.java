// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.warmup;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Makes the next jar of the lab from the last one and a few edited source files. Maven compiles
 * their whole modules again, and all modules that use those. That is needed only if an edit changes
 * a {@link ClassInterface}; this class then declines, and the launcher runs Maven.
 */
public final class IncrementalBuild {
  private static final String SOURCE_ROOT = "/src/main/java/";

  /**
   * What the root {@code pom.xml} asks of its compiler. Annotation processors read only interfaces.
   */
  private static final List<String> OPTIONS =
      List.of("-g", "-parameters", "-XDstringConcat=inline", "-encoding", "UTF-8", "-proc:none");

  private IncrementalBuild() {}

  /**
   * Exits with 1 if it declines.
   *
   * @param args the last jar, the jar to write, and a file that lists the edited sources
   */
  public static void main(String[] args) throws IOException {
    List<Path> sources = Files.readAllLines(Path.of(args[2])).stream().map(Path::of).toList();
    Optional<String> declined = build(Path.of(args[0]), Path.of(args[1]), sources);
    declined.ifPresent(reason -> System.out.println("Maven must build this: " + reason));
    System.exit(declined.isEmpty() ? 0 : 1);
  }

  /** Writes the next jar, and its classes in a folder beside it. Otherwise returns the reason. */
  static Optional<String> build(Path last, Path next, List<Path> sources) throws IOException {
    Path classes = Files.createDirectories(next.resolveSibling("classes"));
    List<String> replaced = new ArrayList<>();
    Map<String, ClassInterface> before = new HashMap<>();
    try (ZipFile jar = new ZipFile(last.toFile())) {
      List<String> names = jar.stream().map(ZipEntry::getName).toList();
      for (Path source : sources) {
        String copy = "/" + source.getFileName();
        if (names.stream().anyMatch(name -> name.endsWith(copy))) {
          return Optional.of("the lab gives " + source + " to learners as text");
        }
        replaced.addAll(classesOf(source, names));
      }
      for (String name : replaced) {
        byte[] bytes = jar.getInputStream(jar.getEntry(name)).readAllBytes();
        ClassInterface.of(bytes).ifPresent(visible -> before.put(name, visible));
      }
    }
    if (!compile(last, classes, sources)) {
      return Optional.of("the edited files do not compile by themselves");
    }
    Map<String, byte[]> compiled = read(classes);
    Map<String, ClassInterface> after = new HashMap<>();
    compiled.forEach(
        (name, bytes) -> ClassInterface.of(bytes).ifPresent(visible -> after.put(name, visible)));
    if (!after.equals(before)) {
      return Optional.of("other files can depend on the edit");
    }
    write(last, next, replaced, compiled);
    return Optional.empty();
  }

  /** The entries of the jar that were compiled from a source file. */
  private static List<String> classesOf(Path source, List<String> names) {
    String outer = source.toString().replaceFirst("(?s).*" + SOURCE_ROOT + "(.*)\\.java", "$1");
    return names.stream()
        .filter(name -> name.startsWith(outer))
        .filter(name -> name.substring(outer.length()).matches("(\\$.*)?\\.class"))
        .toList();
  }

  private static boolean compile(Path jar, Path classes, List<Path> sources) {
    List<String> arguments = new ArrayList<>(OPTIONS);
    // With a source path, the compiler ignores the sources in the jar.
    arguments.addAll(List.of("-cp", "" + jar, "-sourcepath", "" + classes, "-d", "" + classes));
    sources.forEach(source -> arguments.add(source.toString()));
    return ToolProvider.findFirst("javac")
        .filter(javac -> javac.run(System.out, System.out, arguments.toArray(String[]::new)) == 0)
        .isPresent();
  }

  private static Map<String, byte[]> read(Path classes) throws IOException {
    Map<String, byte[]> compiled = new HashMap<>();
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        compiled.put(classes.relativize(file).toString(), Files.readAllBytes(file));
      }
    }
    return compiled;
  }

  private static void write(Path last, Path next, List<String> old, Map<String, byte[]> compiled)
      throws IOException {
    Files.copy(last, next);
    try (FileSystem jar = FileSystems.newFileSystem(next, Map.of("compressionMethod", "STORED"))) {
      for (String name : old) {
        Files.delete(jar.getPath(name));
      }
      for (Map.Entry<String, byte[]> each : compiled.entrySet()) {
        Files.write(jar.getPath(each.getKey()), each.getValue());
      }
    }
  }
}
