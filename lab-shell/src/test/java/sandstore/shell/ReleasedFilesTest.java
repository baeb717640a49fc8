package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.LongForm;

/** The recordings, the histories and the exit statuses of the released versions still hold. */
@Tag("slow")
@LongForm
class ReleasedFilesTest {
  private static final Path RELEASED = Path.of("src/test/resources/released").toAbsolutePath();

  @TempDir private Path folder;

  private LabProcess.Answer run(String... arguments) throws Exception {
    Stream<String> home = Stream.of("--home", folder.resolve("home").toString());
    return new EmbeddedProgram(folder)
        .run(Stream.concat(home, Stream.of(arguments)).toArray(String[]::new));
  }

  @Test
  void theRecordingPlays() throws Exception {
    var answer = run("replay", RELEASED.resolve("run.rec").toString(), "--once", "--at", "4s");

    assertThat(answer.status()).as(answer.err()).isZero();
    assertThat(answer.out()).contains("raft", "node1", "node2", "node3");
  }

  @ParameterizedTest
  @CsvSource({"1037146e, /logs/app", "83c5c4fb, /stepped", "d3c3d761, /recorded"})
  void aLaterRecordingShowsItsFile(String release, String file) throws Exception {
    var answer = run("replay", RELEASED.resolve(release + "/run.rec").toString(), "all", "--once");
    assertThat(answer.status()).as(answer.err()).isZero();
    assertThat(answer.out()).contains(file);
  }

  @Test
  void aRecordingOfALeaderlessStoreShowsBothSiblings() throws Exception {
    var answer = run("replay", RELEASED.resolve("936bdf68/run.rec").toString(), "all", "--once");
    assertThat(answer.status()).as(answer.err()).isZero();
    assertThat(answer.out()).contains("/cart", "book,pen", "book,mug");
  }

  @ParameterizedTest
  @ValueSource(strings = {"history.jsonl", "history.edn"})
  void aHistoryIsLinearizable(String name) throws Exception {
    var answer = run("check", RELEASED.resolve(name).toString());

    assertThat(answer.status()).as(answer.err()).isZero();
    assertThat(answer.out()).contains("linearizable").doesNotContain("not linearizable");
  }

  @ParameterizedTest
  @CsvSource({
    "0, status",
    "1, up basic; expect nodes.size() == 2",
    "1, up basic; put --text a /a; put --text b /a --if-etag none",
    "2, kill --no-such-option",
    "3, up basic; mkdir /a; cut node1 -> client; mkdir /b --timeout 2s"
  })
  void exitStatus(int status, String line) throws Exception {
    var answer = run("-c", line);

    assertThat(answer.status()).as(answer.err()).isEqualTo(status);
  }
}
