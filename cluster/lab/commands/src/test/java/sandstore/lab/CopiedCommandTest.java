package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.CommandLineParser;

class CopiedCommandTest {
  private static final CopiedCommand COPIED = new CopiedCommand(CommandCatalog.load());

  private static String meant(String line) {
    return COPIED.normalize(CommandLineParser.parse(line).get(0)).source();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      value = {
        "up raft –nodes 5 —zones=3 # up raft --nodes 5 --zones=3",
        "status –json # status --json",
        "rm –r /a # rm -r /a",
        "put –text –json /x # put --text –json /x",
        "put –notes.txt /x # put –notes.txt /x",
        "put --text ' –at ' '–at' # put --text ' –at ' '–at'",
        "repeat 3 put –text x /a-$i # repeat 3 put –text x /a-$i",
        "sta\u00adtus # status",
        "lab > up raft # up raft",
        "raft node1+node2 t3 (1 bad link) ! > kill leader # kill leader",
        "$ up raft # up raft",
        "status > out.txt # status > out.txt",
        "nonsense > out.txt # nonsense > out.txt",
      })
  void isReadAsItWasMeant(String copied, String meant) {
    assertThat(meant(copied)).isEqualTo(meant);
  }

  @Test
  void aRefusalSaysWhatMayHaveBeenReadWrongly(@TempDir Path home) {
    LabSettings settings = new LabSettings(home, Path.of("/no/java"), "", List.of(), home);
    try (Lab lab = new LocalLab(settings)) {
      assertThat(lab.findError("up raft –node 5"))
          .contains(new CommandResult(2, "there is no option --node", "did you mean --nodes?"));
      Optional<CommandResult> blank = lab.findError("mkdir /Bild\u202fPM.png");
      assertThat(blank.map(CommandResult::message)).contains("'PM.png' does not belong here");
      assertThat(blank.map(CommandResult::hint).orElse(""))
          .endsWith(
              "; /Bild is followed by an unusual space (U+202F); if it is part of a name, quote the"
                  + " name");
      assertThat(lab.findError("repeat 2 mkdir –parents /a")).isEmpty();
    }
  }
}
