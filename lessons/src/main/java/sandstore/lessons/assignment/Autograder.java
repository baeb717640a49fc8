// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.io.MoreFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import sandstore.lab.CommandContext;
import sandstore.lab.TrialFolder;
import sandstore.lab.output.OutputFile;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.ResourceText;
import sandstore.lessons.grade.Item;

/** The files that let a hosted service grade an assignment. The lab itself is among them. */
final class Autograder {
  private static final String PACK = "assignment.zip";
  private static final String LICENCES = "licenses";

  /** Each program with its package in Ubuntu. */
  private static final String LANGUAGES = "python3:python3 node:nodejs go:golang-go";

  /** Of Gradescope's default of ten minutes. */
  private static final long SECONDS_FOR_PROGRAMS = 500;

  /** The exercises need the compiler, and a student's program may use any part of Java SE. */
  private static final String MODULES =
      "java.se,jdk.charsets,jdk.compiler,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs";

  private final CommandContext context;
  private final Assignment assignment;
  private final Path root = Path.of(System.getProperty("lab.root", ""));
  private final Path jar = Path.of(System.getProperty("lab.jar", ""));

  /** Throws {@link UsageException} if this lab cannot copy itself. */
  Autograder(CommandContext context, Assignment assignment) {
    this.context = context;
    this.assignment = assignment;
    if (!Files.isRegularFile(jar)) {
      throw new UsageException("to pack the lab, start it with the script lab-shell/lab");
    }
  }

  /** Writes the folder for Classroom 50, which brings its own Java. */
  void writeFolder(Path folder) throws IOException {
    addLab(folder);
    addScript(folder, "autograder.py");
    // The lab's own jar is not compressed, and GitHub takes no file above 100 MB.
    try (var in = new ZipInputStream(new BufferedInputStream(Files.newInputStream(jar)));
        var out =
            new ZipOutputStream(
                new BufferedOutputStream(Files.newOutputStream(folder.resolve("lab/lab.jar"))))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        out.putNextEntry(new ZipEntry(entry.getName()));
        in.transferTo(out);
      }
    }
  }

  /**
   * Writes the zip file for Gradescope.
   *
   * @param java the folder of a Java for Linux on x86-64; empty for the one that runs the lab
   */
  long writeZip(OutputFile zip, Optional<Path> java) throws IOException, InterruptedException {
    try (TrialFolder scratch = TrialFolder.create(context.lab().settings(), "autograder")) {
      Path folder = scratch.path().resolve("source");
      Path runtime = Files.createDirectories(folder.resolve("lab")).resolve("runtime");
      context.progress("autograder", 0, 3, "steps", "Java");
      addJava(java.orElse(Path.of(System.getProperty("java.home"))), runtime);
      context.progress("autograder", 1, 3, "steps", "the lab");
      addLab(folder);
      copyTree(jar, folder.resolve("lab/lab.jar"));
      for (String script : List.of("setup.sh", "run_autograder")) {
        addScript(folder, script);
      }
      context.progress("autograder", 2, 3, "steps", "the zip file");
      Path packed = scratch.path().resolve("autograder.zip");
      try (FileSystem files =
          FileSystems.newFileSystem(
              packed, Map.of("create", true, "enablePosixFileAttributes", true))) {
        copyTree(folder, files.getPath("/"));
      }
      return zip.write(out -> Files.copy(packed, out));
    }
  }

  /** A JDK is trimmed. The Java of the lab's archive has no tool for that, and needs none. */
  private void addJava(Path home, Path runtime) throws IOException {
    if (!isForGradescope(home.resolve("bin/java"))) {
      throw new UsageException(
          "Gradescope needs a Java for Linux on x86-64, and "
              + home
              + " is none; nothing was written",
          "unpack the lab's archive for linux-x86_64, and add --java with its folder runtime");
    }
    Optional<ToolProvider> jlink = ToolProvider.findFirst("jlink");
    var ignored = new PrintWriter(Writer.nullWriter());
    if (!Files.isSameFile(home, Path.of(System.getProperty("java.home")))
        || jlink.isEmpty()
        || jlink
                .get()
                .run(
                    ignored,
                    ignored,
                    "--add-modules",
                    MODULES,
                    "--no-header-files",
                    "--no-man-pages",
                    "--output",
                    runtime.toString())
            != 0) {
      LabHome.removeTree(runtime);
      copyTree(home, runtime);
    }
  }

  /** By the header of an ELF file: 64 bits, and the machine 62. */
  private static boolean isForGradescope(Path program) throws IOException {
    return Files.isRegularFile(program)
        && HexFormat.of()
            .formatHex(MoreFiles.asByteSource(program).slice(0, 20).read())
            .matches("7f454c4602.{26}3e00");
  }

  /** All but the jar. */
  private void addLab(Path folder) throws IOException {
    Path lab = Files.createDirectories(folder.resolve("lab/lab-shell")).resolveSibling("");
    for (String name : List.of("lab-shell/lab", "lab-shell/build.sh", "LICENSE", LICENCES)) {
      if (Files.exists(root.resolve(name))) {
        copyTree(root.resolve(name), lab.resolve(name));
      }
    }
    Files.write(folder.resolve(PACK), AssignmentFiles.pack(assignment));
  }

  private void addScript(Path folder, String name) throws IOException {
    long programs = assignment.items().stream().filter(Item::runsProgram).count();
    String text =
        ResourceText.of(Autograder.class, name)
            .replace("@LANGUAGES@", programs == 0 ? "" : LANGUAGES)
            .replace("@SECONDS@", Long.toString(SECONDS_FOR_PROGRAMS / Math.max(1, programs)));
    Path file = Files.writeString(folder.resolve(name), text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Follows links, and leaves out those that lead nowhere. */
  private static void copyTree(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
      for (Path path : (Iterable<Path>) all::iterator) {
        Path target = to.resolve(from.relativize(path).toString());
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else if (Files.isRegularFile(path)) {
          Files.copy(path, target, StandardCopyOption.REPLACE_EXISTING);
          Files.setPosixFilePermissions(
              target,
              PosixFilePermissions.fromString(
                  Files.isExecutable(path) ? "rwxr-xr-x" : "rw-r--r--"));
        }
      }
    }
  }
}
