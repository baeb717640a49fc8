// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.search.Simulation;
import sandstore.wire.part.ProgramException;

/** A correct program with one change. */
record RaftMutant(String description, RaftProgram program, RaftProgram original) {
  private static final AtomicInteger BATCHES = new AtomicInteger();

  /** All mechanical mutants of a class. They are compiled in the folder. */
  static List<RaftMutant> of(Class<?> type, Path folder) throws Exception {
    return compile(type, changesOf(sourceOf(type), ToolProvider.getSystemJavaCompiler()), folder);
  }

  /** The mutants of a class that {@code raft-mistakes.txt} lists. */
  static List<RaftMutant> listed(Class<?> type, Path folder) throws Exception {
    String source = Files.readString(sourceOf(type)).replaceAll("//.*", "").replaceAll("\\s+", " ");
    List<SourceMutator.Change> changes = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("src/test/resources/raft-mistakes.txt"))) {
      List<String> cells = Splitter.on(" | ").splitToList(line);
      if (cells.get(0).equals(type.getSimpleName())) {
        assertThat(source).contains(cells.get(2));
        changes.add(
            new SourceMutator.Change(
                cells.get(1), source.replaceFirst(Pattern.quote(cells.get(2)), cells.get(3))));
      }
    }
    return compile(type, changes, folder);
  }

  private static Path sourceOf(Class<?> type) {
    return Path.of("src/test/java", type.getName().replace('.', '/') + ".java");
  }

  private static List<RaftMutant> compile(
      Class<?> type, List<SourceMutator.Change> changes, Path folder) throws Exception {
    String name = type.getSimpleName() + BATCHES.incrementAndGet() + "Mutant";
    String path = type.getPackageName().replace('.', '/') + "/" + name;
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none",
                "-d",
                folder.toString(),
                "-cp",
                System.getProperty("java.class.path")));
    for (int i = 0; i < changes.size(); i++) {
      String source =
          changes
              .get(i)
              .source()
              .replace(type.getSimpleName(), name + i)
              .replaceAll("while \\(|for \\(int \\w+ = [^;]*;", "$0 inTime() && ");
      arguments.add(Files.writeString(folder.resolve(name + i + ".java"), source).toString());
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    List<RaftMutant> mutants = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      Class<?> mutant =
          MethodHandles.lookup()
              .defineClass(Files.readAllBytes(folder.resolve(path + i + ".class")));
      mutants.add(
          new RaftMutant(
              type.getSimpleName() + ":" + changes.get(i).description(),
              programOf(mutant),
              programOf(type)));
    }
    return mutants;
  }

  private static List<SourceMutator.Change> changesOf(Path file, JavaCompiler compiler)
      throws IOException {
    try (var files = compiler.getStandardFileManager(null, null, UTF_8)) {
      var task =
          (JavacTask)
              compiler.getTask(
                  null, files, null, List.of("-proc:none"), null, files.getJavaFileObjects(file));
      return new SourceMutator(
              Files.readString(file),
              task.parse().iterator().next(),
              Trees.instance(task).getSourcePositions())
          .changes();
    }
  }

  static RaftProgram programOf(Class<?> type) throws NoSuchMethodException {
    var constructor = type.asSubclass(RaftSkeleton.class).getDeclaredConstructor();
    return RaftSkeleton.program(() -> constructor.newInstance());
  }

  /** Whether the original would have answered the input of this step differently. */
  boolean differsIn(Simulation.Played step) throws InterruptedException {
    try {
      return !original.step(step.request()).equals(step.transition().answer()) || step.crashed();
    } catch (ProgramException e) {
      return !step.crashed();
    }
  }
}
