// SPDX-License-Identifier: Apache-2.0
package sandstore.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.broken.SourceChange;
import sandstore.lab.chaos.operator.SafetyOracle.Rule;

/** The operator model finds each of these mistakes, and prints a short script that shows it. */
@Tag("slow")
final class OperatorMutantsTest {
  private static final String REPAIR = "../store/node/src/main/java/sandstore/node/repair/";

  @TempDir Path folder;

  static List<Arguments> mistakes() {
    return TestSize.first(
        1,
        List.of(
            mistake(
                "a removal counts damaged copies",
                Rule.NO_LOSS,
                187,
                REPAIR + "NodeRemovalCheck.java",
                "if (isNeeded(chunk, node, true, faulty, after)) {",
                "if (isNeeded(chunk, node, true, Set.of(), after)) {"),
            mistake(
                "a put shares chunks that no node has read",
                Rule.SOUND_WRITE,
                254,
                "../store/node/src/main/java/sandstore/node/service/ContentVerification.java",
                ".setVerify(true)",
                ".setVerify(false)"),
            mistake(
                "a removal lowers the number of copies",
                Rule.NUMBER_OF_COPIES,
                2,
                "../lab/core/src/main/java/sandstore/lab/cluster/state/StoredCluster.java",
                "        members,\n        format,\n        copies);",
                "members, format, Math.min(copies, members.members().size()));"),
            mistake(
                "a fragment leaves a site that is down",
                Rule.SITES_STAY_LISTED,
                9,
                REPAIR + "FragmentPlanner.java",
                "if (after.lags(now.sites())",
                "if (position < 0"),
            mistake(
                "a fragment that has returned is ignored",
                Rule.READABLE,
                60,
                REPAIR + "FragmentPlanner.java",
                "sources.size() < needed ? listAgain(sources)",
                "needed < 0 ? listAgain(sources)")));
  }

  /**
   * @param seed the search begins here. Update it if the report names a later one, to keep the test
   *     short.
   */
  private static Arguments mistake(
      String what, Rule rule, int seed, String source, String passage, String instead) {
    return Arguments.argumentSet(
        what, new SourceChange(what, Path.of(source), passage, instead), rule, seed);
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  @LongForm
  void theModelFindsTheMistake(SourceChange change, Rule rule, int seed) throws Exception {
    Path classes = folder.resolve("classes");
    change.compile(classes);
    Path output = folder.resolve("output");
    Process model =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-cp",
                classes + File.pathSeparator + System.getProperty("java.class.path"),
                OperatorModelTest.class.getName(),
                Integer.toString(seed),
                "1000")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      model.waitFor();
    } finally {
      model.destroyForcibly();
    }
    String report = Files.readString(output);
    System.out.println(report);
    assertThat(report).contains(" breaks " + rule + ": ").contains("\nup raft ");
    assertThat(report.lines()).hasSizeLessThan(30);
  }
}
