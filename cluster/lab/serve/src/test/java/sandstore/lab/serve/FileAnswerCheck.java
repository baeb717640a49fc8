// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.Lab;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.explain.Explanation;
import sandstore.lab.explain.Questions;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.text.English;

/** Compares what a user reads in {@code why FILE} with stat, chunks and the files on the disks. */
record FileAnswerCheck(Lab lab, String path) {
  private static final Pattern COPY =
      Pattern.compile(
          "(node\\d+) \\((?:fragment (\\d+), )?([a-z ]+), (?:e(\\d+)|by its own list)\\)");
  private static final Pattern NEW_PATH =
      Pattern.compile("was renamed to (.*) by entry \\d+(?:; it is now (.*))?");
  private static final Set<String> SOUND =
      Set.of("written", "stored", "repair", "drain", "rebalance", "spread");

  /** The events alone must say whether the file exists, and which entry has committed it. */
  void eventsAgreeWithStat(EventTimeline events) {
    String answer = "";
    List<String> cited = List.of();
    try {
      Explanation found = Questions.ask(List.of(path), events);
      answer = found.says();
      cited =
          found.chain().stream()
              .map(Explanation.Citation::says)
              .filter(line -> line.contains("entry"))
              .toList();
    } catch (UsageException e) {
      assertThat(e).hasMessageContaining("no write");
    }
    Optional<Map<String, ?>> file = stat(path);
    if (file.isPresent()) {
      assertThat(answer + ";")
          .as("%s", cited)
          .startsWith(path + " has ")
          .contains("entry " + file.get().get("etag") + ";");
    } else {
      assertThat(answer).as("%s", cited).doesNotStartWith(path + " has ");
    }
  }

  void agreesWithTheStore() throws IOException {
    Optional<Map<String, ?>> why = result("why '" + path + "'");
    Optional<Map<String, ?>> file = stat(path);
    if (why.isEmpty()) {
      assertThat(file).as(path).isEmpty();
      return;
    }
    String answer = String.valueOf(why.get().get("answer"));
    if (file.isPresent()) {
      assertThat(answer + ";")
          .startsWith(
              "%s has %s in %s; version %s was committed by entry %s;"
                  .formatted(
                      path,
                      ByteSizes.of(number(file.get(), "length")),
                      English.count(number(file.get(), "chunks"), "chunk"),
                      file.get().get("version"),
                      file.get().get("etag")));
      chunksAgree(number(file.get(), "version"));
    } else {
      assertThat(answer).doesNotStartWith(path + " has ");
      Matcher moved = NEW_PATH.matcher(answer.substring(path.length() + 1));
      if (moved.matches() && !answer.contains("; as ")) {
        assertThat(stat(moved.group(moved.group(2) == null ? 1 : 2))).as(answer).isPresent();
      }
    }
    for (Object line : list(why.get(), "details")) {
      soundCopiesExist(line.toString());
    }
    for (Object cited : list(why.get(), "because")) {
      assertThat(String.valueOf(((Map<?, ?>) cited).get("sentence")))
          .as(answer)
          .satisfiesAnyOf(
              line -> assertThat(line).contains("version"),
              line -> assertThat(line).doesNotContain("chunk", " /"),
              line -> assertThat(line).endsWith("this entry is lost"));
    }
  }

  /** For each chunk, the answer names exactly the copies that are on the disks. */
  private void chunksAgree(long version) throws IOException {
    List<?> placement = list(result("chunks '" + path + "'").orElseThrow(), "placement");
    for (int position = 0; position < placement.size(); position++) {
      String chunk = String.valueOf(((Map<?, ?>) placement.get(position)).get("chunk"));
      String line =
          list(result("why '" + path + "' " + position).orElseThrow(), "details").get(0).toString();
      assertThat(line)
          .as(path)
          .matches(
              "chunk %s of version %s( \\(attempt [0-9]+\\))?[:,] .*".formatted(position, version));
      Set<Path> named = new TreeSet<>();
      Set<Path> onDisks = new TreeSet<>();
      for (NodeId node : lab.view().nodes().keySet()) {
        for (int fragment = 0; fragment <= 3; fragment++) {
          onDisks.add(file(node.name(), ChunkKey.parse(chunk).withFragment(fragment)));
        }
      }
      onDisks.removeIf(Files::notExists);
      for (MatchResult copy : COPY.matcher(line).results().toList()) {
        int fragment = copy.group(2) == null ? 0 : Integer.parseInt(copy.group(2));
        Path file = file(copy.group(1), ChunkKey.parse(chunk).withFragment(fragment));
        if (SOUND.contains(copy.group(3))) {
          named.add(file);
          reported(copy).ifPresent(key -> assertThat(key.whole()).as(line).hasToString(chunk));
        } else if (copy.group(3).equals("damaged by the lab")) {
          onDisks.remove(file);
        }
      }
      assertThat(named).as("%s: %s", path, line).isEqualTo(onDisks);
      for (Path file : named) {
        Path twin =
            named.stream()
                .filter(other -> other.endsWith(file.getFileName()))
                .findFirst()
                .orElseThrow();
        assertThat(file).as(line).hasSameBinaryContentAs(twin);
      }
    }
  }

  /** This also covers the chunks of older versions, and of lost and unfinished writes. */
  private void soundCopiesExist(String line) {
    for (MatchResult copy : COPY.matcher(line).results().toList()) {
      if (SOUND.contains(copy.group(3))) {
        reported(copy).ifPresent(key -> assertThat(file(copy.group(1), key)).as(line).exists());
      }
    }
  }

  /** The chunk of the event that the line names for a copy. */
  private Optional<ChunkKey> reported(MatchResult copy) {
    EventTimeline events = lab.cluster().orElseThrow().events().snapshot();
    return Optional.ofNullable(copy.group(4))
        .flatMap(order -> events.event(Long.parseLong(order)))
        .filter(at -> at.event().hasChunkStored())
        .map(at -> ChunkKey.of(at.event().getChunkStored().getId()));
  }

  private Path file(String node, ChunkKey chunk) {
    return lab.home().resolve(node).resolve("chunks").resolve(chunk.toString());
  }

  private Optional<Map<String, ?>> stat(String name) {
    return result("stat '" + name + "'").filter(found -> Boolean.FALSE.equals(found.get("folder")));
  }

  /** Empty if the request is refused as a mistake, such as a path that does not exist. */
  private Optional<Map<String, ?>> result(String line) {
    AtomicReference<Map<String, ?>> fields = new AtomicReference<>();
    var ending =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result result) {
                fields.set(result.fields());
              }
            });
    assertThat(ending.status()).as("%s: %s", line, ending.message()).isIn(0, 2);
    return ending.status() == 0 ? Optional.of(fields.get()) : Optional.empty();
  }

  private static long number(Map<String, ?> fields, String name) {
    return Long.parseLong(String.valueOf(fields.get(name)));
  }

  private static List<?> list(Map<String, ?> fields, String name) {
    return (List<?>) Objects.requireNonNull(fields.get(name));
  }
}
