package sandstore.lessons.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.card.Card;
import sandstore.lab.record.Recording;
import sandstore.lessons.Learner;

/** A learner submits work on a real node, and a teacher grades it. */
@Tag("slow")
class SubmissionActionsTest {

  private static final String LESSON =
      """
      ---
      format: 1
      id: deeds
      title: Deeds
      topology: basic
      concepts: [file]
      sources: [GFS 2.3]
      ---
      # Deeds

      ## One

      ```predict id=count
      How many nodes will there be?
      a) One
      b) Two
      when: nodes.size() > 0 && seen('FileCommitted', event.path == '/x')
      right a: nodes.size() == 1
      right b: nodes.size() == 2
      because: It is called basic.
      ```

      ```lab
      down
      reset
      up basic
      ```

      ```try id=store
      Store something.
      check stored: seen('FileCommitted', event.path == '/x')
      type stored: put --text x /x
      ```

      ## Two

      ```try id=folder
      Store another.
      check made: seen('FileCommitted', event.path == '/y')
      never lost: nodes.size() == 0
      ```

      ```hint for=store
      1. put --text x /x
      ```

      ```hint for=folder
      1. put --text y /y
      ```

      <details>

      ```solution for=store
      put --text x /x
      ```

      ```solution for=folder
      put --text y /y
      ```
      </details>
      """;

  @TempDir Path home;
  private Lab lab;
  private Learner learner;

  @BeforeEach
  void open() throws IOException {
    lab = new LocalLab(TestNodes.settings(home));
    learner = new Learner(lab);
    Files.createDirectory(home.resolve("class"));
    Files.writeString(home.resolve("class/10-deeds.md"), LESSON);
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private String types(String line) {
    return learner.types(line);
  }

  private void does(String line, Card.Tick ticked) {
    types(line);
    await().until(() -> lab.card().checklist().contains(ticked));
  }

  @Test
  void whatWasDoneIsJudgedOnceMore() throws IOException {
    assertThat(types("lesson submit anna.zip")).contains("nothing has been played yet");
    assertThat(types("lesson start deeds --lessons class")).contains("How many nodes");
    types("b");
    does("put --text x /x", new Card.Tick(Card.TickState.TICKED, "stored"));
    types("next");
    does("put --text y /y", new Card.Tick(Card.TickState.TICKED, "made"));
    types("next");
    assertThat(types("lesson submit played.zip")).contains("deeds: 2 screens").contains("KiB");
    types("quit");

    assertThat(types("lesson submit anna.zip")).contains("deeds: 2 screens");
    assertThat(types("lesson submit anna.zip")).contains("anna.zip");
    assertThat(types("lesson grade anna.zip --lessons class"))
        .contains("anna", "2 of 2", "0 of 1", "1 of 1", "How many nodes", "proves nothing")
        .doesNotContain("Remarks");

    onceMoreAndWorse();
    withTheSameRecording();
    whatIsDamagedIsReported();
    mistakesChangeNothing();
  }

  @Test
  void aSubmissionHasNoBytesOfALocalFile() throws IOException {
    String check = "'OperationOk', event.shown == 'dark red'";
    Files.writeString(
        home.resolve("class/10-deeds.md"),
        LESSON.replace("'FileCommitted', event.path == '/y'", check));
    Files.writeString(home.resolve("pin.txt"), "pin-4711");
    types("lesson start deeds --lessons class");
    types("a");
    types("put pin.txt /pin");
    does("put --text by-hand /x", new Card.Tick(Card.TickState.TICKED, "stored"));
    types("next");
    assertThat(types("cat /pin")).contains("pin-4711");
    does("put --text 'dark red' /y", new Card.Tick(Card.TickState.TICKED, "made"));
    types("next");
    types("lesson submit anna.zip");

    StringBuilder all = new StringBuilder();
    try (ZipFile zip = new ZipFile(home.resolve("anna.zip").toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        byte[] bytes = zip.getInputStream(entry).readAllBytes();
        all.append(new String(bytes, StandardCharsets.ISO_8859_1));
      }
    }
    assertThat(all).contains("by-hand", "/pin").doesNotContain("pin-4711");
    assertThat(types("lesson grade anna.zip --lessons class")).contains("2 of 2");
  }

  /** Knowing the answer, and leaving before the end: the first time counts. */
  private void onceMoreAndWorse() {
    types("lesson start deeds --again --lessons class");
    types("a");
    types("quit");
    types("lesson submit again.zip deeds");
    assertThat(types("lesson grade again.zip --lessons class")).contains("2 of 2", "0 of 1");
  }

  private void withTheSameRecording() throws IOException {
    Files.copy(home.resolve("anna.zip"), home.resolve("ben.zip"));
    assertThat(types("lesson grade anna.zip ben.zip --lessons class"))
        .contains("anna: the same recording as ben's of deeds 1, deeds 2")
        .contains("2 of 2 submissions have remarks");
    Files.createDirectory(home.resolve("in"));
    Files.copy(home.resolve("anna.zip"), home.resolve("in/anna.zip"));
    Files.copy(home.resolve("ben.zip"), home.resolve("in/ben.zip"));
    assertThat(types("lesson grade in --lessons class"))
        .contains("anna", "2 of 2 submissions have");
    assertThat(types("lesson grade in/*.zip --lessons class --report class.md")).contains("wrote ");
    assertThat(home.resolve("class.md"))
        .content()
        .contains("| ben | 1 | 2 of 2 | 0 of 1 | 0 |", "- **2 of 2** in deeds: How many nodes");
  }

  private void whatIsDamagedIsReported() throws IOException {
    Map<String, byte[]> whole = unpacked("anna.zip");
    Map<String, byte[]> claims = new LinkedHashMap<>(whole);
    rewriteNotes(claims, "deeds/02/", "done 1", "done 7");
    pack("claims.zip", claims);
    assertThat(types("lesson grade claims.zip --lessons class"))
        .contains("deeds, screen 2: claims 7 tasks and answers, and its");

    Map<String, byte[]> beside = new LinkedHashMap<>(whole);
    List<String> notes = Recording.read("", whole.get("deeds/01/1.rec")).notes();
    String marks = "sandstore work 1\n" + String.join("\n", notes.subList(2, notes.size()));
    beside.put(
        "deeds/01/marks.txt", marks.replace(" b b", " a a").getBytes(StandardCharsets.UTF_8));
    pack("beside.zip", beside);
    assertThat(types("lesson grade beside.zip --lessons class")).containsPattern("2 of 2 +0 of 1");

    Map<String, byte[]> flipped = new LinkedHashMap<>(whole);
    flipped.compute(
        "deeds/01/1.rec",
        (name, bytes) -> {
          byte[] other = bytes.clone();
          other[bytes.length / 2] ^= 1;
          return other;
        });
    pack("flipped.zip", flipped);
    assertThat(types("lesson grade flipped.zip --lessons class"))
        .contains("deeds/01 was not graded: it has an incomplete recording", "1 of 2");

    Map<String, byte[]> strange = new LinkedHashMap<>(whole);
    rewriteNotes(strange, "deeds/02/", "folder", "riches");
    rewriteNotes(strange, "deeds/01/", "work 2", "work 3");
    pack("strange.zip", strange);
    assertThat(types("lesson grade strange.zip --lessons class"))
        .contains("deeds/02 was not graded: it was not written by a lab")
        .contains("deeds/01 was not graded", "newer lab");

    assertThat(types("lesson grade anna.zip")).contains("it needs the lesson deeds");
    Files.createDirectory(home.resolve("other"));
    Files.writeString(home.resolve("other/10-deeds.md"), LESSON.replace("How many", "How few"));
    assertThat(types("lesson grade anna.zip --lessons other"))
        .contains("it is of another edition of deeds");
  }

  private void mistakesChangeNothing() throws IOException {
    Files.writeString(home.resolve("no.zip"), "no zip");
    assertThat(types("lesson grade no.zip")).contains("not graded: it is not a zip file");
    pack("empty.zip", Map.of("x", new byte[0]));
    assertThat(types("lesson grade empty.zip")).contains("it is not a submission");
    assertThat(types("lesson grade")).contains("name the files to grade");
    assertThat(types("lesson grade none.zip")).contains("there is no file none.zip");
    assertThat(types("lesson grade class/*.zip")).contains("there is no file class/*.zip");
    assertThat(types("lesson grade anna.zip --report class.txt"))
        .contains("name a file that ends in .md");
    assertThat(types("lesson submit")).contains("name the file to write");
    assertThat(types("lesson submit x.tar")).contains("name a file that ends in .zip");
    assertThat(types("lesson submit x.zip elections"))
        .contains("there is no saved work for elections");
    assertThat(home.resolve("x.zip")).doesNotExist();
  }

  /** Forges the recordings of a pass, as only a program can. */
  private static void rewriteNotes(Map<String, byte[]> files, String pass, String from, String to)
      throws IOException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      if (file.getKey().startsWith(pass)) {
        Recording recording = Recording.read(file.getKey(), file.getValue());
        file.setValue(
            recording.withNotes(recording.notes().stream().map(n -> n.replace(from, to)).toList()));
      }
    }
  }

  private Map<String, byte[]> unpacked(String name) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    try (ZipFile zip = new ZipFile(home.resolve(name).toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        files.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
      }
    }
    return files;
  }

  private void pack(String name, Map<String, byte[]> files) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(home.resolve(name)))) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
  }
}
