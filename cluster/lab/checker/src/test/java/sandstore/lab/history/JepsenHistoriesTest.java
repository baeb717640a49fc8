package sandstore.lab.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories and logs as Jepsen and Maelstrom write them. */
final class JepsenHistoriesTest {
  private static final String RECORDS =
      """
      #jepsen.history.Op{:index 0, :time 1000, :type :invoke, :process 0, :f :write, :value [7 3]}
      #jepsen.history.Op{:index 1, :time 2000, :type :info, :process :nemesis, :f :start-partition, :value nil}
      #jepsen.history.Op{:index 2, :time 3000, :type :ok, :process 0, :f :write, :value [7 3]}
      #jepsen.history.Op{:index 3, :time 4000, :type :invoke, :process 1, :f :cas, :value [7 [3 4]]}
      #jepsen.history.Op{:index 4, :time 5000, :type :invoke, :process 0, :f :read, :value [8 nil]}
      #jepsen.history.Op{:index 5, :time 6000, :type :ok, :process 0, :f :read, :value [8 1]}
      #jepsen.history.Op{:index 6, :time 7000, :type :fail, :process 1, :f :cas, :value [7 [3 4]], :error [:precondition-failed "no \\"3\\""], :node "n1"}
      """;

  private static final List<String> OPERATIONS =
      List.of("7: write 3 OK 1-3", "7: cas 3 -> 4 NOT 4-7", "8: read 1 OK 5-6");

  @Test
  void recordsWithPairsOfKeyAndValue() {
    SavedHistory saved = read(RECORDS);
    assertThat(saved.format()).isEqualTo(HistoryFormat.EDN);
    assertThat(shown(saved)).isEqualTo(OPERATIONS);
    assertThat(saved.history().faults())
        .extracting(FaultPeriod::description)
        .containsExactly("start-partition");
  }

  @Test
  void indexesAndTimesGiveTheOrderWhateverTheLines() {
    List<String> lines = new ArrayList<>(RECORDS.lines().toList());
    for (int seed = 0; seed < 50; seed++) {
      Collections.shuffle(lines, new Random(seed));
      String shuffled = String.join("\n", lines);
      assertThat(shown(read(shuffled))).isEqualTo(OPERATIONS);
      assertThat(shown(read(shuffled.replaceAll(":index \\d+, ", "")))).isEqualTo(OPERATIONS);
    }
  }

  @Test
  void theLogsOfTwoClientsCanBeJoined() {
    SavedHistory joined =
        read(
            """
            {"process": "a", "type": "invoke", "f": "write", "value": 1, "time": 10.5}
            {"process": "a", "type": "ok", "f": "write", "time": 11}
            {"process": "a", "type": "invoke", "f": "write", "value": 2, "time": 40}
            {"process": "a", "type": "ok", "f": "write", "time": 41}
            {"process": "b", "type": "invoke", "f": "read", "time": 11.5}
            {"process": "b", "type": "ok", "f": "read", "value": 1, "time": 39.5}
            """);
    assertThat(shown(joined)).containsExactly("write 1 OK 1-2", "read 1 OK 3-4", "write 2 OK 5-6");
  }

  @Test
  void whatClientsDidAtTheSameTimeIsConcurrent() {
    SavedHistory joined =
        read(
            """
            {"process": "b", "type": "invoke", "f": "read", "time": "2026-03-01T10:00:00.002Z"}
            {"process": "b", "type": "ok", "f": "read", "value": null, "time": "2026-03-01T10:00:00.003Z"}
            {"process": "a", "type": "invoke", "f": "write", "value": 1, "time": "2026-03-01T11:00:00.001+01:00"}
            {"process": "a", "type": "ok", "f": "write", "time": "2026-03-01 10:00:00,002"}
            """);
    assertThat(shown(joined)).containsExactly("write 1 OK 1-2", "read nil OK 2-3");
    assertThat(joined.history().remarks())
        .singleElement()
        .asString()
        .startsWith("2 entries have the same time");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-03-01 10:15:31,123{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ",
        "INFO\t[jepsen worker 0] jepsen.util: ",
        "INFO [2021-02-08 11:17:57,613] jepsen worker 0 - jepsen.util ",
        "INFO  jepsen.util - ",
        ""
      })
  void aLogInEachOfItsForms(String head) {
    String other =
        head.isEmpty()
            ? ""
            : head.replace("jepsen.util", "jepsen.core")
                + "Running test\n{:a :b}\n"
                + head
                + "Relative time begins now\n";
    SavedHistory saved =
        read(
            other
                + head
                + "0\t:invoke\t:write\t[x 3]\n"
                + head
                + ":nemesis\t:info\t:start\t{\"n1\" #{:cut}}\n"
                + head
                + "1\t:invoke\t:read\t[x nil]\n"
                + head
                + "0\t:info\t:write\t[x 3]\tindeterminate: timeout\n"
                + "java.lang.RuntimeException: timed out\n"
                + "\tat client$read.invoke(client.clj:12) ~[na:na]\n"
                + head
                + "1\t:ok\t:read\t[x 3]");
    assertThat(saved.format()).isEqualTo(HistoryFormat.JEPSEN_LOG);
    assertThat(shown(saved)).containsExactly("x: write 3 UNKNOWN 1-never", "x: read 3 OK 3-5");
  }

  @Test
  void aFailedCompareAndSetDidNotTakePlaceUnlessTheFormatSaysThatItFoundAnotherValue() {
    String cas = "%s0\t:invoke\t:cas\t[1 2]\n%<s0\t:fail\t:cas\t[1 2]%s\n";
    String porcupine = "INFO  jepsen.util - ";
    assertThat(shown(read(cas.formatted(porcupine, ""))))
        .containsExactly("cas 1 -> 2 (no match) MISMATCH 1-2");
    assertThat(shown(read(cas.formatted(porcupine, "\t:refused"))))
        .containsExactly("cas 1 -> 2 NOT 1-2");
    assertThat(shown(read(cas.formatted("", "")))).containsExactly("cas 1 -> 2 NOT 1-2");
    SavedHistory explicit =
        SavedHistory.parse(
            cas.formatted("", ""), "h", Optional.empty(), Optional.of(FailedCas.COMPARED));
    assertThat(shown(explicit)).containsExactly("cas 1 -> 2 (no match) MISMATCH 1-2");
    assertThat(explicit.history().remarks())
        .singleElement()
        .asString()
        .contains("found another value", "not-done");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{:process 0, :type :invoke, :f :txn, :value [[:r 1 nil] [:append 2 3]]}~transactions",
        "{:process 0, :type :invoke, :f :read, :value [[:r 1 nil]]}~transactions",
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"txn\",\"value\":[[\"w\",1,2]]}~transactions",
        "0\t:invoke\t:enqueue\t1~a queue",
        "{:process 0, :type :invoke, :f :transfer, :value {:from 1, :to 2}}~bank accounts",
        "{:process 0, :type :invoke, :f :add, :value 1}{:process 0, :type :ok, :f :add, :value"
            + " 1}{:process 0, :type :invoke, :f :read}{:process 0, :type :ok, :f :read, :value"
            + " 1}~a counter"
      })
  void historiesOfOtherThingsAreRefusedByName(String line) {
    String[] parts = line.split("~");
    assertThatThrownBy(() -> read(parts[0]))
        .isInstanceOf(HistoryException.class)
        .hasMessageContaining(parts[1])
        .hasMessageContaining("check judges registers");
  }

  /** A part that is skipped could hold the answer that makes the history impossible. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0\t:invoke\t:write\t31\t:invoke\t:read\tnil\n0\t:ok\t:write\t3\n",
        "0\t:invoke\t:write\t3\n0\t:ok",
        "0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n1\t:invoke\t:read\tnil\n1\t:ok\t:read",
        "INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  jepsen.util - 0\t:o",
        "INFO  jepsen.util - 0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n",
        "INFO  jepsen.util - 0\t:invoke\t:write\t3\nINF",
        "[{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":3}",
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":3}\n{\"process\":0,\"typ",
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":3,\"value\":4}",
        "{:process 0, :type :invoke, :f :write, :value 3}\n{:process 0, :type :ok",
        "{:process 0, :type :invoke, :f :write, :value 3, :process 0, :type :ok}",
        "{:process 0, :type :invoke, :f :write, :value 3, :time 9}\n"
            + "{:process 0, :type :ok, :f :write, :value 3, :time 8}\n"
            + "{:process 1, :type :invoke, :f :write, :value 3}"
      })
  void aFileOfWhichAPartIsMissingOrRunsIntoAnotherIsRefused(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(HistoryException.class)
        .hasMessageMatching("h:\\d+: .*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r", "\r\n", "", " ", "\n\n"})
  void objectsNeedNoLineOfTheirOwn(String between) {
    String objects =
        String.join(
            between,
            "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":3}",
            "{\"process\":0,\"type\":\"ok\",\"f\":\"write\"}",
            "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\"}",
            "{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"value\":4}");
    assertThat(shown(read(objects))).containsExactly("write 3 OK 1-2", "read 4 OK 3-4");
    assertThat(shown(read("[" + objects.replace("}" + between + "{", "},{") + "]"))).hasSize(2);
  }

  @Test
  void numbersThatAreWrittenWithAPointAreTheSameNumbers() {
    String objects =
        "{\"process\":0.0,\"type\":\"invoke\",\"f\":\"write\",\"key\":7.0,\"value\":3}\n"
            + "{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"key\":7,\"value\":3.0}\n"
            + "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"key\":7}\n"
            + "{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"key\":7,\"value\":3.0}";
    assertThat(shown(read(objects))).containsExactly("7: write 3 OK 1-2", "7: read 3 OK 3-4");
  }

  private static SavedHistory read(String text) {
    return SavedHistory.parse(text, "h", Optional.empty(), Optional.empty());
  }

  private static List<String> shown(SavedHistory saved) {
    return saved.history().operations().stream()
        .map(o ->
            (o.key().isEmpty() ? "" : o.key() + ": ")
                + o.shown()
                + " "
                + o.outcome()
                + " "
                + o.invoked()
                + "-"
                + (o.open() ? "never" : o.returned()))
        .toList();
  }
}
