// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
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
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import sandstore.lab.CommandContext;
import sandstore.lab.TrialFolder;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.ResourceText;
import sandstore.lessons.command.LessonOutput;
import sandstore.lessons.grade.Item;

/** The files that let a hosted service grade an assignment, with a copy of the lab. */
final class Autograder {
  private static final String PACK = "assignment.zip";

  /** For all programs together, of Gradescope's default of ten minutes. */
  private static final long GRADESCOPE_SECONDS = 500;

  /** Likewise of Classroom 50's 15 minutes, in which it also installs the languages. */
  private static final long CLASSROOM_SECONDS = 600;

  /** Classroom 50 refuses a packed folder above 10 MiB. The rest is for the scripts. */
  private static final long MAX_CLASSROOM_BYTES = (10 << 20) - (64 << 10);

  /** The exercises need the compiler, and a student's program may use any part of Java SE. */
  private static final String MODULES =
      "java.se,jdk.charsets,jdk.compiler,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs";

  private final CommandContext context;
  private final Assignment assignment;
  private final boolean reveal;
  private final Path root = Path.of(System.getProperty("lab.root", ""));
  private final Path jar = Path.of(System.getProperty("lab.jar", ""));

  /**
   * @param reveal whether students see the grades of answers that they can change
   * @throws UsageException if this lab cannot copy itself
   */
  Autograder(CommandContext context, Assignment assignment, boolean reveal) {
    this.reveal = reveal;
    this.context = context;
    this.assignment = assignment;
    if (!Files.isRegularFile(jar)) {
      throw new UsageException("to pack the lab, start it with the script lab-shell/lab");
    }
  }

  /**
   * Writes the folder for Classroom 50. The lab is too large for it, so it goes into a zip file
   * beside the folder, which the script downloads and checks.
   *
   * @param address of the web folder with that file; empty for a release in the teacher's
   *     organization
   * @return that file. Its name and its bytes depend only on the lab
   */
  Path writeFolder(LessonOutput output, String named, String address) throws IOException {
    byte[] pack = AssignmentFiles.pack(assignment);
    Path folder = output.site(named).path().toAbsolutePath().normalize();
    requireRoom(folder, pack.length);
    try (TrialFolder scratch = TrialFolder.create(context.lab().settings(), "autograder")) {
      Path packed = scratch.path().resolve("lab.zip");
      packLab(packed);
      String hash = MoreFiles.asByteSource(packed).hash(Hashing.sha256()).toString();
      String name = "sandstore-lab-" + hash.substring(0, 12) + ".zip";
      OutputFile lab =
          output.file(folder.resolveSibling(name).toString(), OutputKind.NONE.orEqual());
      lab.write(out -> Files.copy(packed, out));
      Files.write(folder.resolve(PACK), pack);
      addScript(
          folder,
          "autograder.py",
          CLASSROOM_SECONDS,
          Map.of("@LAB@", name, "@SHA256@", hash, "@ADDRESS@", address));
      Files.writeString(
          folder.resolve("runtime.json"), ResourceText.of(Autograder.class, "runtime.json"));
      return lab.path();
    }
  }

  /** With {@code --force}, the folder can have other files, such as an earlier copy of the lab. */
  private static void requireRoom(Path folder, long packBytes) throws IOException {
    long bytes = packBytes;
    for (Path file : MoreFiles.fileTraverser().depthFirstPreOrder(folder)) {
      if (Files.isRegularFile(file) && !file.equals(folder.resolve(PACK))) {
        bytes += Files.size(file);
      }
    }
    if (bytes > MAX_CLASSROOM_BYTES) {
      throw new UsageException(
          "Classroom 50 takes 10 MiB, and the folder would have %s; nothing was written"
              .formatted(ByteSizes.of(bytes)),
          bytes > packBytes ? "name a new folder" : "make your own lessons smaller");
    }
  }

  private void packLab(Path zip) throws IOException {
    try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
      for (Map.Entry<String, Path> file : labFiles().entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        out.putNextEntry(entry);
        Files.copy(file.getValue(), out);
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
      for (Map.Entry<String, Path> file : labFiles().entrySet()) {
        Path copy = folder.resolve(file.getKey());
        MoreFiles.createParentDirectories(copy);
        copyTree(file.getValue(), copy);
      }
      Files.write(folder.resolve(PACK), AssignmentFiles.pack(assignment));
      for (String script : List.of("setup.sh", "install-node", "run_autograder")) {
        addScript(
            folder,
            script,
            GRADESCOPE_SECONDS,
            Map.of("@PROGRAMS@", Boolean.toString(assignment.runsPrograms())));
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
    GradescopeJava.require(home);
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
                    "--strip-java-debug-attributes",
                    "--no-header-files",
                    "--no-man-pages",
                    "--output",
                    runtime.toString())
            != 0) {
      LabHome.removeTree(runtime);
      copyTree(home, runtime);
    }
  }

  /** The lab without a Java, by the names in an autograder. */
  private SortedMap<String, Path> labFiles() {
    SortedMap<String, Path> files = new TreeMap<>(Map.of("lab/lab.jar", jar));
    for (String name : List.of("lab-shell/lab", "lab-shell/build.sh", "LICENSE", "licenses")) {
      for (Path file : MoreFiles.fileTraverser().depthFirstPreOrder(root.resolve(name))) {
        if (Files.isRegularFile(file)) {
          files.put("lab/" + root.relativize(file), file);
        }
      }
    }
    return files;
  }

  private void addScript(Path folder, String name, long seconds, Map<String, String> values)
      throws IOException {
    long programs = assignment.items().stream().filter(Item::runsProgram).count();
    String options =
        "--time-limit " + seconds / Math.max(1, programs) + "s" + (reveal ? " --reveal" : "");
    String text = ResourceText.of(Autograder.class, name).replace("@OPTIONS@", options);
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace(value.getKey(), value.getValue());
    }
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
