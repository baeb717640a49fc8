package sandstore.shell.warmup;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.attach.AttachedLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.view.NodeView;
import sandstore.shell.line.FullScreen;
import sandstore.shell.line.Prompt;
import sandstore.shell.line.TerminalAbilities;
import sandstore.shell.reply.JsonPrinter;
import sandstore.shell.reply.PlainPrinter;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.wire.NodeId;

/** Runs a small session, so that the JVM loads the classes of a usual one. */
public final class WarmUp {
  /** Keys for the prompt. Tab completes words. */
  private static final String TYPED = "he\t\nhelp kil\t\nnonsense\nstatus\nstatus --json\n\u0004";

  /** Commands for a real cluster. node1 leads, follows, and ends regularly. */
  private static final String COMMANDS =
      """
      up raft --nodes 3
      transfer node1
      expect leader == 'node1' within 10s
      elect node1
      status
      status --json
      put --text warm-up /warm-up
      cat /warm-up
      sample 9MiB large
      put large /large
      get /large large.copy
      put large /large --json
      put -r small /small
      get -r /small small.copy
      mkdir /folder
      stat /large
      ls /
      transfer node2
      expect leader == 'node2' within 10s
      put --text again /warm-up
      cut node1 -> node2
      heal
      log
      chunks /warm-up
      kill node2
      expect leader != '' && leader != 'node2' within 20s
      rm /warm-up
      why leader
      events --all
      kill node3
      """;

  /** Enough to send several files at once. */
  private static final int SMALL_FILES = 20;

  /** Name of the archive in a node's folder. */
  private static final String CLASSES = "classes";

  private final LabSettings settings;
  private final Optional<Path> nodes;
  private final PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false);

  private WarmUp(LabSettings settings, Optional<Path> nodes) {
    this.settings = settings;
    this.nodes = nodes;
  }

  private interface Part {
    void play() throws Exception;
  }

  /**
   * Runs all parts.
   *
   * @param settings with a home of its own, which is removed afterwards
   * @param nodes where to put the archive of a node's classes; empty for none
   * @return 0, also when a part failed: an incomplete archive is better than none
   */
  public static int run(LabSettings settings, Optional<Path> nodes) throws IOException {
    WarmUp warmUp = new WarmUp(settings, nodes);
    warmUp.part("prompt", warmUp::prompt);
    warmUp.part("commands", warmUp::commands);
    MoreFiles.deleteRecursively(settings.home(), RecursiveDeleteOption.ALLOW_INSECURE);
    return 0;
  }

  private void part(String name, Part part) {
    try {
      part.play();
    } catch (Exception e) {
      System.err.println("warm-up of " + name + ": " + e);
    }
  }

  private void prompt() throws Exception {
    var keys = new ByteArrayInputStream(TYPED.getBytes(StandardCharsets.UTF_8));
    try (Lab lab = new LocalLab(settings);
        Terminal terminal =
            TerminalBuilder.builder()
                .streams(keys, OutputStream.nullOutputStream())
                .type("xterm-256color")
                .graphemeCluster(false)
                .build()) {
      terminal.setSize(Size.of(100, 30));
      TerminalAbilities abilities = new TerminalAbilities(true, true, false);
      Path home = settings.home();
      new Prompt(lab, terminal, abilities, home, settings.workingFolder(), FullScreen.NONE)
          .run(Optional.empty(), true);
    }
  }

  private void commands() throws Exception {
    ReplyPrinter plain = new PlainPrinter(nowhere, nowhere, true, false, System::nanoTime);
    ReplyPrinter json = new JsonPrinter(nowhere, nowhere);
    Path small = Files.createDirectories(settings.home().resolve("small"));
    for (int i = 0; i < SMALL_FILES; i++) {
      Files.writeString(small.resolve("file" + i), "warm-up " + i);
    }
    try (Lab lab = new LocalLab(withNodeArchives())) {
      for (String line : COMMANDS.lines().toList()) {
        CommandResult outcome = lab.runConfined(line, settings.home(), plain);
        plain.ended(outcome);
        json.ended(outcome);
        if (outcome.status() != 0) {
          System.err.println("warm-up of " + line + ": " + outcome.message());
        }
      }
      if (nodes.isPresent()) {
        endRegularly(lab.view().node(NodeId.of(1)).orElseThrow());
        Files.move(settings.home().resolve("node1").resolve(CLASSES), nodes.get());
      }
      new AttachServer(lab).open();
      try (AttachedLab attached = AttachedLab.connect(settings.home(), settings.workingFolder())) {
        attached.run("status", plain);
      }
    }
  }

  /** Each node that ends regularly writes an archive into its folder. */
  private LabSettings withNodeArchives() {
    if (nodes.isEmpty()) {
      return settings;
    }
    List<String> flags = new ArrayList<>(settings.nodeFlags());
    flags.add("-XX:AOTCacheOutput=" + CLASSES);
    return new LabSettings(
        settings.home(), settings.java(), settings.classPath(), flags, settings.workingFolder());
  }

  /**
   * Ends the node as {@code stop} does, but waits longer, because the node writes its archive last.
   */
  private static void endRegularly(NodeView node) throws Exception {
    ProcessHandle process = ProcessHandle.of(node.pid()).orElseThrow();
    process.destroy();
    process.onExit().get(1, TimeUnit.MINUTES);
  }
}
