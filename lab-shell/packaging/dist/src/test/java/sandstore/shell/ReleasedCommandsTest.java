package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.CommandCatalog;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;

/**
 * Every command and option of the releases can still be typed. {@code released/commands.txt} lists
 * those of 1930f01, and each {@code commands.md.txt} is the manual of a later release. None is ever
 * edited.
 */
class ReleasedCommandsTest {
  /** Names of an option, what its value is called or of which type it is, and the rest. */
  private static final Pattern OPTION =
      Pattern.compile("  (-[^ =,]+)(?:, ?(-[^ =]+))?(=| arity=1)?(?:.*type=(\\w+))?.*");

  private static final Pattern POSITION = Pattern.compile("  \\[.*] .*arity=([0-9]+).*");

  /** In a manual: the name of a command, and its help. */
  private static final Pattern HELP = Pattern.compile("(?s)### (\\S+)\n\n```text\n(.*?)```");

  /** In a help: the names of an option. The lab adds --json to each command. */
  private static final Pattern HELP_OPTION =
      Pattern.compile("(?m)^  (?!--json )(-[-\\w]+(?:, -[-\\w]+)*)(?: |$)");

  /** Values of options that do not take any word. */
  private static final Map<String, String> VALUES =
      Map.of("Duration", "5s", "Range", "1-2", "How", "flip");

  /** Words of commands that do not take any. */
  private static final Map<String, String> WORDS =
      Map.of(
          "bench",
          " mixed",
          "workload",
          " start",
          "nemesis",
          " start",
          "incident",
          " start",
          "loglevel",
          " all debug");

  @TempDir private Path home;

  /**
   * A command as the list has it.
   *
   * @param options with a value, where it takes one
   * @param required one of them without which it cannot be typed; empty if there is none
   * @param positions how many words it takes at least
   */
  private record Released(String name, List<String> options, String required, int positions) {
    /** The shortest line, and one for each option, before the other words and behind them. */
    List<String> lines() {
      String words = WORDS.getOrDefault(name, " 1".repeat(positions));
      List<String> lines = new ArrayList<>(List.of(name + required + words));
      for (String option : options) {
        String more = option.equals(required) ? "" : required;
        lines.add(name + more + option + words);
        lines.add(name + more + words + option);
      }
      return lines;
    }
  }

  private static String resource(String name) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            ReleasedCommandsTest.class.getResourceAsStream("/released/" + name))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static Map<String, Released> released() throws IOException {
    Map<String, Released> all = new LinkedHashMap<>();
    String name = "";
    for (String line : resource("commands.txt").lines().toList()) {
      if (!line.startsWith("  ")) {
        name = line;
        all.put(name, new Released(name, new ArrayList<>(), "", 0));
        continue;
      }
      Released command = Objects.requireNonNull(all.get(name));
      Matcher position = POSITION.matcher(line);
      if (position.matches()) {
        int words = command.positions() + Integer.parseInt(position.group(1));
        all.put(name, new Released(name, command.options(), command.required(), words));
        continue;
      }
      Matcher option = OPTION.matcher(line);
      assertThat(option.matches()).as(line).isTrue();
      String value =
          option.group(3) == null
              ? ""
              : " " + VALUES.getOrDefault(String.valueOf(option.group(4)), "1");
      command.options().add(" " + option.group(1) + value);
      if (option.group(2) != null) {
        command.options().add(" " + option.group(2) + value);
      }
      if (line.endsWith(" required")) {
        String required = " " + option.group(1) + value;
        all.put(name, new Released(name, command.options(), required, command.positions()));
      }
    }
    return all;
  }

  @Test
  void everyLineCanStillBeTyped() throws IOException {
    Map<String, String> refused = new TreeMap<>();
    int tried = 0;
    try (Lab lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home))) {
      for (Released command : released().values()) {
        if (!command.name().startsWith("lab")) {
          for (String line : command.lines()) {
            lab.findError(line).ifPresent(e -> refused.put(line, e.message()));
            tried++;
          }
        }
      }
    }
    assertThat(refused).isEmpty();
    assertThat(tried).isGreaterThan(250);
  }

  @ParameterizedTest
  @ValueSource(strings = {"393613fe", "1037146e", "83c5c4fb", "d3c3d761", "936bdf68"})
  void everyCommandAndOptionInTheManualExists(String release) throws IOException {
    CommandCatalog catalog = CommandCatalog.load();
    int options = 0;
    for (MatchResult help :
        HELP.matcher(resource(release + "/commands.md.txt")).results().toList()) {
      String command = help.group(1);
      assertThat(catalog.spec(command)).as(command).isPresent();
      CommandSpec spec = catalog.spec(command).orElseThrow();
      for (MatchResult released : HELP_OPTION.matcher(help.group(2)).results().toList()) {
        List<String> names = List.of(released.group(1).split(", ", -1));
        // The first line of a help has [--flag] or [--option VALUE].
        boolean isFlag = names.stream().anyMatch(name -> help.group(2).contains("[" + name + "]"));
        for (String name : names) {
          OptionSpec option = spec.findOption(name);
          assertThat(option).as("%s %s", command, name).isNotNull();
          assertThat(option.arity().max() > 0)
              .as("%s %s takes a value", command, name)
              .isEqualTo(!isFlag);
          options++;
        }
      }
    }
    assertThat(options).isGreaterThan(200);
  }

  @Test
  void everyOptionOfTheProgramCanStillBeTyped() throws Exception {
    List<String> options =
        Objects.requireNonNull(released().get("lab (the program itself)")).options();
    assertThat(options).hasSizeGreaterThan(15);
    for (String option : options) {
      for (String verb : List.of("", " attach", " watch", " replay")) {
        for (String line : List.of(option + verb, verb + option)) {
          String[] words = line.strip().split(" ");
          new CommandLine(new Arguments()).parseArgs(LaunchVerbs.forProgram(words));
        }
      }
    }
  }
}
