package sandstore.shell.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.lab.card.Card;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.SafetySetting;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.CardScreen;

/**
 * Whole screens as text. After a change that is meant, {@code mvn test -Dgolden=write
 * -Dtest=GoldenTest} writes them again; read the changes before you commit them.
 */
class GoldenTest {
  private static final Path FOLDER = Path.of("src/test/resources/sandstore/shell/view");

  static Stream<Arguments> frames() {
    List<Arguments> all = new ArrayList<>();
    for (String size : List.of("80x24", "120x40", "200x60")) {
      for (View view : ViewCatalog.of(ClusterView.EMPTY)) {
        all.add(Arguments.of("calm", view.name(), size, "unicode"));
      }
    }
    all.add(Arguments.of("election", "overview", "120x40", "unicode"));
    all.add(Arguments.of("election", "messages", "120x40", "unicode"));
    all.add(Arguments.of("election", "overview", "120x40", "ascii"));
    all.add(Arguments.of("partition", "overview", "120x40", "unicode"));
    all.add(Arguments.of("partition", "overview", "80x24", "unicode"));
    all.add(Arguments.of("partition", "log", "120x40", "unicode"));
    all.add(Arguments.of("struck", "log", "80x24", "unicode"));
    all.add(Arguments.of("struck", "log", "80x24", "ascii"));
    all.add(Arguments.of("struck", "log", "80x24", "dark"));
    all.add(Arguments.of("struck", "log", "80x24", "light"));
    all.add(Arguments.of("struck", "log", "80x24", "colour-blind"));
    all.add(Arguments.of("struck", "log", "80x24", "mono"));
    all.add(Arguments.of("held", "overview", "120x40", "unicode"));
    all.add(Arguments.of("held", "overview", "110x32", "unicode"));
    all.add(Arguments.of("held", "overview", "80x24", "ascii"));
    all.add(Arguments.of("held", "messages", "120x40", "unicode"));
    all.add(Arguments.of("shared", "chunks", "80x24", "unicode"));
    all.add(Arguments.of("shared", "chunks", "120x24", "unicode"));
    all.add(Arguments.of("client", "messages", "80x24", "unicode"));
    all.add(Arguments.of("unsafe", "overview", "80x24", "dark"));
    all.add(Arguments.of("calm", "overview", "50x12", "unicode"));
    all.add(Arguments.of("lesson", "all", "80x24", "unicode"));
    all.add(Arguments.of("lesson", "log", "140x45", "ascii"));
    ViewCatalog.of(ClusterView.EMPTY)
        .forEach(v -> all.add(Arguments.of("calm", v.name(), "80x24", "signs")));
    all.add(Arguments.of("calm", "overview", "80x24", "keys"));
    for (String view : List.of("overview", "log", "messages", "chunks", "events")) {
      all.add(Arguments.of("seven", view, "80x24", "unicode"));
      all.add(Arguments.of("fifteen", view, "80x24", "unicode"));
    }
    all.add(Arguments.of("sites", "overview", "80x24", "unicode"));
    all.add(Arguments.of("sites", "chunks", "80x24", "unicode"));
    for (String story :
        List.of("election", "partition", "struck", "held", "seven", "fifteen", "sites")) {
      all.add(Arguments.of(story, "all", "80x24", "unicode"));
    }
    all.add(Arguments.of("partition", "all", "140x45", "ascii"));
    all.add(Arguments.of("stopped", "all", "80x24", "unicode"));
    all.add(Arguments.of("stopped", "overview", "80x24", "unicode"));
    all.add(Arguments.of("slow", "all", "80x24", "ascii"));
    for (String size : List.of("80x24", "120x40")) {
      all.add(Arguments.of("one-point", "ring", size, "unicode"));
      all.add(Arguments.of("missed-key", "trees", size, "unicode"));
    }
    all.add(Arguments.of("sixteen-points", "ring", "120x40", "unicode"));
    all.add(Arguments.of("missed-key", "trees", "80x24", "ascii"));
    return all.stream();
  }

  @ParameterizedTest(name = "{0} {1} {2} {3}")
  @MethodSource("frames")
  void looksAsItDid(String story, String view, String size, String look) throws IOException {
    String name = String.join("-", story, view, size, look) + ".txt";
    String drawn = String.join("\n", draw(story, view, size, look)) + "\n";
    if ("write".equals(System.getProperty("golden"))) {
      Files.writeString(FOLDER.resolve(name), drawn, UTF_8);
    }
    assertThat(FOLDER.resolve(name)).as("-Dgolden=write makes it").exists();
    assertThat(drawn).isEqualTo(Files.readString(FOLDER.resolve(name), UTF_8));
  }

  private static List<String> draw(String story, String view, String size, String look) {
    FrameSize frameSize = FrameSize.of(size);
    ViewOptions options = ViewOptions.of(view, Theme.named(look).orElse(Theme.DARK));
    options =
        options.with(
            look.equals("signs") ? Mode.LEGEND : look.equals("keys") ? Mode.KEYS : Mode.LOOKING);
    Card card = story.equals("lesson") ? Stories.task() : Card.NONE;
    Canvas frame = CardScreen.still(frameSize, scene(story).now(), options.showing("", card));
    return switch (look) {
      case "unicode", "signs", "keys" -> frame.lines();
      case "ascii" -> frame.inAscii().lines();
      default -> frame.ansi(options.theme()).stream().map(l -> l.replace("\u001b", "ESC")).toList();
    };
  }

  private static Scene scene(String story) {
    return switch (story) {
      case "sites" -> Scene.five().inSites();
      case "seven" -> Stories.crowd(7);
      case "fifteen" -> Stories.crowd(15);
      case "client" -> Stories.clientCall();
      case "calm", "lesson" -> Stories.calm();
      case "election" -> Stories.election();
      case "partition" -> Stories.partition();
      case "shared" -> Stories.shared();
      case "stopped" -> Stories.stopped(3);
      case "slow" -> Stories.stopped(5).clock(0.01).after(1_000);
      case "held" -> Stories.held();
      case "unsafe" -> Stories.calm().unsafe(SafetySetting.FSYNC, SafetySetting.READS);
      case "struck" -> Stories.struck();
      case "one-point" -> Scene.leaderless(1).reads("node5", "/note");
      case "sixteen-points" -> Scene.leaderless(16).reads("node5", "/note");
      case "missed-key" -> Stories.missedKey();
      default -> throw new IllegalArgumentException(story);
    };
  }
}
