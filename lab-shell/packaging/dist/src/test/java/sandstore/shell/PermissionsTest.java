// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.Allow;
import sandstore.lab.CommandCatalog;
import sandstore.lab.CommandSource;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.Permissions;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.serve.mcp.McpOffers;
import sandstore.wire.GoldenFile;

/** Pins which caller may use which command and option. Read each change of that table. */
class PermissionsTest {
  private static final List<Access> CALLERS =
      List.of(
          Access.READ_ONLY, Access.CONFINED, Access.REMOTE_READ_ONLY, Access.REMOTE, Access.PAGE);

  private final CommandCatalog catalog = CommandCatalog.load();

  @TempDir Path home;

  @Command(name = "ls", headerHeading = "Looking")
  private static final class Undeclared {}

  @Test
  void aNewCommandIsRefusedToAllButTheUser() {
    CommandSpec command = CommandSpec.forAnnotatedObject(new Undeclared());
    assertThat(Stream.of(Access.values()).filter(access -> Permissions.allows(access, command)))
        .containsExactly(Access.FULL);
  }

  @Test
  void aDeclaredOptionExists() {
    for (String name : catalog.names()) {
      CommandSpec command = catalog.spec(name).orElseThrow();
      for (Allow grant : command.userObject().getClass().getAnnotationsByType(Allow.class)) {
        assertThat(Stream.of(grant.options().split(" ", -1)).filter(word -> !word.isEmpty()))
            .as(name)
            .isSubsetOf(command.options().stream().map(OptionSpec::longestName).toList());
      }
    }
  }

  @Test
  void theTableIsPinned() {
    List<String> rows = new ArrayList<>();
    rows.add(
        row("", List.of("prompt", "read-only", "lesson", "reader-key", "REST", "page", "MCP")));
    for (String name : catalog.names()) {
      CommandSpec command = catalog.spec(name).orElseThrow();
      List<String> cells = new ArrayList<>(List.of("yes"));
      CALLERS.forEach(access -> cells.add(cell(Permissions.grants(access, command))));
      cells.add(cell(McpOffers.has(catalog, command)));
      rows.add(row(name, cells));
      for (OptionSpec option : command.options()) {
        List<String> ofOption = new ArrayList<>(List.of("yes"));
        CALLERS.forEach(access -> ofOption.add(cell(Permissions.allows(access, command, option))));
        ofOption.add(cell(McpOffers.has(catalog, command, option)));
        rows.add(row("  " + option.longestName(), ofOption));
      }
    }
    GoldenFile.verify("permissions", String.join("\n", rows));
  }

  private static String cell(List<Allow> grants) {
    if (grants.size() != 1) {
      return cell(!grants.isEmpty());
    }
    Allow grant = grants.get(0);
    return !grant.actions().isEmpty()
        ? grant.actions().replace(' ', ',')
        : grant.arguments() < Integer.MAX_VALUE ? grant.arguments() + "-args" : "yes";
  }

  private static String cell(boolean allowed) {
    return allowed ? "yes" : "-";
  }

  private static String row(String subject, List<String> cells) {
    StringBuilder row = new StringBuilder("%-24s".formatted(subject));
    cells.forEach(cell -> row.append(" %-10s".formatted(cell)));
    return row.toString().stripTrailing();
  }

  @ParameterizedTest
  @CsvSource({
    "CONFINED, join class.txt, join",
    "CONFINED, repeat 2 repeat 1 join class.txt, join",
    "CONFINED, compare --hdfs ., compare",
    "CONFINED, up --bind 0.0.0.0, up --bind",
    "CONFINED, up --rules=sh, up --rules",
    "CONFINED, up --on host1, up --on",
    "CONFINED, certs keys, certs",
    "CONFINED, history, history",
    "CONFINED, serve web --bind 0.0.0.0, serve --bind",
    "CONFINED, lesson start cap, lesson start",
    "CONFINED, status; exercise run raft, exercise",
    "REMOTE, events --follow, events --follow",
    "REMOTE, up --on host1, up --on",
    "REMOTE, answer a, answer",
    "PAGE, lesson test cap, lesson test",
    "PAGE, lesson list --lessons ., lesson --lessons",
    "REMOTE_READ_ONLY, mkdir /a, mkdir",
    "READ_ONLY, export notes.txt, export",
    "READ_ONLY, record run.rec, record",
    "READ_ONLY, get /a, get",
    "READ_ONLY, check --save notes.txt, check --save",
    "READ_ONLY, policy /a --copies 1, policy --copies",
    "READ_ONLY, copies 5, copies 5",
    "READ_ONLY, repeat 1 kill node1, kill"
  })
  void theLinterAndTheLabRefuseTheSame(Access access, String line, String refused) {
    try (Lab lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home))) {
      CommandResult ran = lab.runFrom(new CommandSource(home, access, reply -> {}), line);
      CommandResult linted = lab.findError(line, access).orElseThrow();

      assertThat(linted.message())
          .matches(
              ".*cannot run \\Q%s\\E|\\Q%1$s\\E is refused over the network".formatted(refused));
      assertThat(ran.message()).startsWith(linted.message());
      assertThat(ran.status()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "get /t /outside/file, true",
    "get /t ../file, true",
    "put ~/.ssh/key /key, true",
    "put a /etc/passwd /folder, true",
    "append /etc/passwd /a, true",
    "repeat 2 export /outside/run.html, true",
    "check --save /outside/h.edn, true",
    "get /t copy..txt, false",
    "put a b /folder, false",
    "put --text a /a, false",
    "append --text a /a, false"
  })
  void theLinterFindsAFileOutsideTheLessonsFolder(String line, boolean outside) {
    try (Lab lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home))) {
      assertThat(lab.findErrorInLesson(line).map(CommandResult::message).stream())
          .hasSize(outside ? 1 : 0)
          .allMatch(message -> message.contains("outside of its own folder"));
    }
  }
}
