// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import sandstore.lab.CommandContext;
import sandstore.lab.TrialFolder;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.ResourceText;
import sandstore.lab.text.TextFile;
import sandstore.lessons.catalog.ClassPack;
import sandstore.lessons.grade.FileTree;
import sandstore.lessons.work.UngradableException;
import sandstore.wire.text.English;

/**
 * Opens an assignment: a Markdown file, a pack, or one that comes with the lab. A pack is a zip
 * file with the Markdown and the teacher's own lessons and experiments, without solutions.
 */
final class AssignmentFiles {
  static final List<String> SHIPPED = List.of("raft", "placement", "quorums");

  private static final String MAIN = "assignment.md";
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_PACK_BYTES = 64 << 20;
  private static final Pattern PACKED =
      Pattern.compile("assignment\\.md|lessons\\.zip|[^/]+\\.experiment");

  private AssignmentFiles() {}

  /** The text for a new file: that of a shipped assignment, or else the example. */
  static String starter(String name) {
    return ResourceText.of(
        AssignmentFiles.class, (SHIPPED.contains(name) ? name : "starter") + ".md");
  }

  /**
   * Reads what the user has named.
   *
   * @throws UsageException if there is no such assignment, or it has a mistake
   */
  static Assignment open(CommandContext context, String typed) throws IOException {
    AssignmentReader.Reading reading = read(context, typed);
    reading.findings().requireNoneMisread();
    return reading.assignment();
  }

  /** Reads the copy of an assignment that was accepted before. */
  static Assignment open(CommandContext context, Path file) throws IOException {
    return read(context, file).assignment();
  }

  /** Where a home keeps the assignment that its student has started. */
  static Path copyIn(Path home) {
    return LabHome.privateFile(home, "assignment.zip");
  }

  static AssignmentReader.Reading read(CommandContext context, String typed) throws IOException {
    Optional<Path> file =
        Stream.of(typed, typed + ".md")
            .map(context::local)
            .filter(Files::isRegularFile)
            .findFirst();
    if (file.isPresent()) {
      return read(context, file.get());
    }
    if (!SHIPPED.contains(typed)) {
      throw new UsageException(
          "there is no assignment file " + Style.sanitize(typed),
          "the lab has " + English.and(SHIPPED) + "; assignment new NAME begins your own");
    }
    return AssignmentReader.read(
        new TextFile(typed, starter(typed)), new ItemCatalog(context, context.local(".")));
  }

  private static AssignmentReader.Reading read(CommandContext context, Path file)
      throws IOException {
    if (!file.toString().toLowerCase(Locale.ROOT).endsWith(".zip")) {
      return AssignmentReader.read(
          TextFile.read(file, MAX_BYTES),
          new ItemCatalog(context, file.toAbsolutePath().resolveSibling("")));
    }
    String name = Style.sanitize(String.valueOf(file.getFileName()));
    try (FileTree pack = FileTree.zip(file);
        TrialFolder folder = TrialFolder.create(context.lab().settings(), "assignment")) {
      if (!pack.names().contains(MAIN)) {
        throw new UsageException(
            name + " is no packed assignment",
            "name the assignment first, and then the submissions");
      }
      int left = MAX_PACK_BYTES;
      for (String entry : pack.names().stream().filter(PACKED.asMatchPredicate()).toList()) {
        byte[] bytes = pack.bytes(entry, left);
        left -= bytes.length;
        Files.write(folder.path().resolve(entry), bytes);
      }
      return read(context, folder.path().resolve(MAIN));
    } catch (ZipException | UngradableException e) {
      throw new UsageException(name + " is damaged, or larger than 64 MiB", "download it again");
    }
  }

  /** The bytes of a pack. */
  static byte[] pack(Assignment assignment) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    files.put(MAIN, assignment.text().getBytes(UTF_8));
    assignment
        .ownExperiments()
        .forEach(own -> files.put(own.name() + ".experiment", own.text().getBytes(UTF_8)));
    if (!assignment.ownLessons().isEmpty()) {
      var lessons = new ByteArrayOutputStream();
      ClassPack.write(assignment.ownLessons(), lessons);
      files.put(ItemCatalog.PACKED_LESSONS, lessons.toByteArray());
    }
    var zip = new ByteArrayOutputStream();
    FileTree.writeZip(files, zip);
    return zip.toByteArray();
  }
}
