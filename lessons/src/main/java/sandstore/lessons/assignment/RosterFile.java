// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A class with the file that lists it.
 *
 * @param summary one line that says what was understood; empty if there is no file
 * @param table empty unless the file is a list or a table
 * @param students by the line of their row
 */
record RosterFile(
    Roster roster,
    Optional<String> summary,
    Optional<RosterTable> table,
    Map<Long, Roster.Member> students) {
  private static final int MAX_BYTES = 4 << 20;

  /** A class that no file lists. */
  static RosterFile of(Roster roster) {
    return new RosterFile(roster, Optional.empty(), Optional.empty(), Map.of());
  }

  /**
   * Reads a list with one id on each line, a table with a header, or Gradescope's description of
   * one submission.
   *
   * @param idTitles name the columns of ids; if there is none, the usual titles do
   * @throws UsageException if it is none of these, or a row is unclear
   */
  static RosterFile read(Path file, List<String> idTitles) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    }
    String name = String.valueOf(file.getFileName());
    TextFile text = TextFile.read(name, new ByteArrayInputStream(bytes), MAX_BYTES);
    return text.text().stripLeading().startsWith("{")
        ? ofGradescope(text)
        : new RosterReader(text, bytes, idTitles).read();
  }

  /** Reads {@code submission_metadata.json}, whose list of users can be empty. */
  private static RosterFile ofGradescope(TextFile text) {
    JsonNode metadata;
    try {
      metadata = JsonLines.MAPPER.readTree(text.text());
    } catch (JacksonException _) {
      throw new UsageException(text.name() + " is no valid JSON", "a roster is CSV");
    }
    if (!metadata.has("users") && !metadata.has("created_at")) {
      throw new UsageException(
          text.name() + " is not Gradescope's submission_metadata.json", "a roster is CSV");
    }
    List<String> ids =
        metadata
            .path("users")
            .valueStream()
            .flatMap(
                user -> Stream.of(user.path("email").asString(""), user.path("sid").asString("")))
            .filter(id -> !id.isBlank())
            .toList();
    Optional<OffsetDateTime> time = time(metadata.path("created_at").asString(""));
    List<Roster.Member> members = ids.isEmpty() ? List.of() : List.of(Roster.Member.of(ids, ""));
    String summary =
        text.name()
            + (ids.isEmpty() ? ": no user, so the id inside the work counts" : ": ids from users")
            + (time.isEmpty() ? "; no time" : "; the time from created_at");
    return new RosterFile(
        new Roster(members, true, List.of(), _ -> time),
        Optional.of(summary),
        Optional.empty(),
        Map.of());
  }

  private static Optional<OffsetDateTime> time(String text) {
    try {
      return Optional.of(OffsetDateTime.parse(text));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
