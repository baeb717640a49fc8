package sandstore.shell;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.consent.ProgramConsent;

/** The options of {@code lab}. */
@Command(
    name = "lab",
    synopsisHeading = "",
    customSynopsis = {
      "lab [OPTIONS]                opens a prompt",
      "lab [OPTIONS] -c 'COMMANDS'  runs commands: lab -c 'up; put README.md; down'",
      "lab [OPTIONS] FILE.lab       runs a script with one command on each line",
      "lab attach [OPTIONS] ..      uses the lab that runs in another terminal",
      "lab watch [VIEW]             shows a live view of the lab of another terminal",
      "lab replay FILE [VIEW]       plays a recording, without a cluster",
      "lab check FILE [OPTIONS]     checks whether a saved history is linearizable",
      "lab run [OPTIONS] -- COMMAND tests your program against a temporary S3 store",
      "lab soak [OPTIONS]           tests hundreds of clusters with faults",
      "lab mcp [--act] [--config]   connects an AI assistant to a running lab",
      "lab deploy PLATFORM DIR      writes files for ssh, systemd, compose, kubernetes",
      "lab node FOLDER              runs one node of a deployed cluster",
      "lab gateway FILE             serves S3 and metrics for a deployed cluster",
      "lab doctor                   checks this machine for problems"
    },
    optionListHeading = "%n",
    footer = {
      "",
      "At the prompt, `help` lists the commands.",
      "Exit status: 0 success, 1 failure, 2 a mistake in the command or its options,",
      "3 unknown outcome: the change may have happened; 70 an internal error."
    })
final class Arguments {
  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "The folder for the cluster and its data (default: $$SANDSTORE_LAB_HOME, or"
              + " ~/.sandstore-lab).")
  @Nullable Path home;

  @Option(
      names = "--join",
      paramLabel = "FILE",
      description = "First connect to the cluster that this cluster file describes.")
  @Nullable String join;

  @Option(names = "-c", paramLabel = "COMMANDS", description = "Run these commands, and exit.")
  @Nullable String commands;

  @Option(
      names = {"-k", "--keep-going"},
      description = "Continue after a command fails; the first failure decides the exit status.")
  boolean keepGoing;

  @Option(
      names = ProgramConsent.OPTION,
      description = "--join, -c, a script: agree to the programs that other files start.")
  boolean runPrograms;

  @Option(
      names = "--follow-links",
      description = "Accept the symbolic links that the home has now; the home remembers them.")
  boolean followLinks;

  @Option(names = "--json", description = "Print JSON Lines, for programs.")
  boolean json;

  @Option(
      names = "--plain",
      description =
          "Print plain sentences and never redraw: for screen readers and simple terminals.")
  boolean plain;

  @Option(names = "--read-only", description = "attach, watch: allow no changes; for a projector.")
  boolean readOnly;

  @Option(names = "--once", description = "watch, replay: print one frame, and exit.")
  boolean once;

  @Option(
      names = "--size",
      paramLabel = "COLSxROWS",
      description = "The size of a printed or exported frame (default: ${DEFAULT-VALUE}).")
  String size = "120x40";

  @Option(names = "--ascii", description = "Draw a printed frame with ASCII characters only.")
  boolean ascii;

  @Option(names = "--theme", paramLabel = "THEME", description = "The colour theme of the views.")
  String theme = "";

  @Option(
      names = "--at",
      paramLabel = "SECONDS",
      description = "replay: show this moment of the recording.")
  String at = "";

  @Option(
      names = "--export",
      paramLabel = "FILE",
      description = "replay: write a .png, .svg, .txt, .cast or .html file, and exit.")
  @Nullable String export;

  @Option(names = "--force", description = "replay: let --export replace an unrelated file.")
  boolean force;

  @Option(
      names = "--why",
      paramLabel = "QUESTION",
      description =
          "replay: answer a question such as 'leader node3' from the recording, and exit.")
  @Nullable String why;

  @Option(
      names = "--act",
      description = "mcp: allow the assistant to change files, nodes and links.")
  boolean act;

  @Option(names = "--config", description = "mcp: print the settings for AI assistants, and exit.")
  boolean config;

  @Option(
      names = "--train",
      hidden = true,
      description = "Load the classes that a normal run loads, and exit.")
  boolean train;

  @Option(names = "--version", description = "Print the version and the commit.")
  boolean version;

  @Option(
      names = {"-h", "--help"},
      description = "Print this help.")
  boolean help;

  @Parameters(index = "0", arity = "0..1", paramLabel = "FILE.lab", hidden = true)
  @Nullable String file;

  @Parameters(index = "2", arity = "0..1", paramLabel = "VIEW", hidden = true)
  @Nullable String view;

  @Parameters(index = "1", arity = "0..1", paramLabel = "FILE.lab", hidden = true)
  @Nullable String attachedFile;
}
