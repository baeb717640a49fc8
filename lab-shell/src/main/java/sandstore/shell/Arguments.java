package sandstore.shell;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code lab}. */
@Command(
    name = "lab",
    synopsisHeading = "",
    customSynopsis = {
      "lab [OPTIONS]                opens a prompt",
      "lab [OPTIONS] -c 'COMMANDS'  runs commands: lab -c 'up raft; put README.md; down'",
      "lab [OPTIONS] FILE.lab       runs a script with one command on each line",
      "lab attach [OPTIONS] ..      does the same with the lab of another terminal",
      "lab watch [VIEW]             shows a live view of the lab of another terminal",
      "lab replay FILE [VIEW]       plays a recording, without a cluster",
      "lab check FILE [OPTIONS]     checks whether a saved history is linearizable",
      "lab run [OPTIONS] -- COMMAND tests your program against a temporary S3 store",
      "lab soak [OPTIONS]           tests hundreds of clusters with faults",
      "lab mcp [--act] [--config]   lets an assistant look at the lab of a terminal",
      "lab deploy PLATFORM DIR      writes files for ssh, systemd, compose, kubernetes",
      "lab node FOLDER              runs one node of such a cluster",
      "lab gateway FILE             serves S3 and metrics for such a cluster",
      "lab doctor                   finds problems of this machine"
    },
    optionListHeading = "%n",
    footer = {
      "",
      "At the prompt, `help` lists the commands.",
      "Exit status: 0 success, 1 failure, 2 a mistake in the command or its options,",
      "3 unknown outcome: the change may have happened; 70 a bug of the lab."
    })
final class Arguments {
  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "Where the cluster and its data live: ~/.sandstore-lab, or $$SANDSTORE_LAB_HOME.")
  @Nullable Path home;

  @Option(
      names = "--join",
      paramLabel = "FILE",
      description = "Join the cluster of this cluster file first.")
  @Nullable String join;

  @Option(names = "-c", paramLabel = "COMMANDS", description = "Run these and end.")
  @Nullable String commands;

  @Option(
      names = {"-k", "--keep-going"},
      description = "Go on after a failure; the first one still decides the exit status.")
  boolean keepGoing;

  @Option(names = "--json", description = "Answer in JSON Lines, for programs.")
  boolean json;

  @Option(
      names = "--plain",
      description = "Sentences only, nothing drawn twice: for screen readers and simple terminals.")
  boolean plain;

  @Option(
      names = "--read-only",
      description = "attach, watch: look, and change nothing; for a projector.")
  boolean readOnly;

  @Option(names = "--once", description = "watch, replay: print one frame and end.")
  boolean once;

  @Option(
      names = "--size",
      paramLabel = "COLSxROWS",
      description = "Of a frame that is printed or exported: ${DEFAULT-VALUE}.")
  String size = "120x40";

  @Option(names = "--ascii", description = "Print a frame in ASCII.")
  boolean ascii;

  @Option(names = "--theme", paramLabel = "THEME", description = "Of a view.")
  String theme = "";

  @Option(
      names = "--at",
      paramLabel = "SECONDS",
      description = "replay: that moment of the recording.")
  String at = "";

  @Option(
      names = "--export",
      paramLabel = "FILE",
      description = "replay: write .png, .svg, .txt, .cast or .html, and end.")
  @Nullable String export;

  @Option(
      names = "--why",
      paramLabel = "QUESTION",
      description = "replay: answer one, such as 'leader node3', from the recording, and end.")
  @Nullable String why;

  @Option(names = "--act", description = "mcp: the assistant may change files, nodes and links.")
  boolean act;

  @Option(names = "--config", description = "mcp: print the settings for assistants, and end.")
  boolean config;

  @Option(names = "--train", hidden = true, description = "Load what a run loads, and end.")
  boolean train;

  @Option(names = "--version", description = "Print the version.")
  boolean version;

  @Option(
      names = {"-h", "--help"},
      description = "Print this.")
  boolean help;

  @Parameters(index = "0", arity = "0..1", paramLabel = "FILE.lab", hidden = true)
  @Nullable String file;

  @Parameters(index = "2", arity = "0..1", paramLabel = "VIEW", hidden = true)
  @Nullable String view;

  @Parameters(index = "1", arity = "0..1", paramLabel = "FILE.lab", hidden = true)
  @Nullable String attachedFile;
}
