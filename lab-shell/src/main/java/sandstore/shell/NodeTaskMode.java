// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.deploy.NodeLaunch;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.process.DiskTask;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.standalone.ClusterFile;

/**
 * {@code lab node-task}: the parts of {@code lab node} that need Java. Only {@code node.sh} calls
 * it.
 */
@Command(
    name = "lab node",
    customSynopsis = {"lab node FOLDER [OPTIONS]", "       lab node FOLDER VERB"},
    description = "Runs one node without a lab. lab deploy writes its cluster file and keys.",
    footer = {
      "",
      "Verbs:",
      "  start          run the node in the background",
      "  quit           shut the node down",
      "  status         print whether the node is running",
      "  ready          exit with status 0 if the node is running and has caught up",
      "  check          test the node's certificate, port and folder",
      "  log [N]        print the last N lines of the node's text log",
      "A lab that has joined the cluster also uses the verbs kill, stop, pause, resume,",
      "renew, release, keep-chunks, wipe, retire, powerloss, corrupt and next."
    })
final class NodeTaskMode implements MachineMode {
  private static final int MAX_INPUT_BYTES = 16 << 20;

  /** With this status, {@code node.sh} waits for a new certificate. */
  private static final int REMOVED = 4;

  @Parameters(index = "0", hidden = true, paramLabel = "TASK")
  private String task = "";

  @Parameters(
      index = "1",
      paramLabel = "FOLDER",
      description = "The folder for the node's data; created if it is missing.")
  private Path folder = Path.of("");

  @Option(
      names = "--cluster",
      paramLabel = "FILE",
      description = "The cluster file (default: sandstore.cluster beside FOLDER).")
  private @Nullable Path cluster;

  @Option(
      names = "--name",
      paramLabel = "NODE",
      description =
          "The node's name, such as node2, or a pod's name, such as node-2 (default: the name"
              + " of FOLDER).")
  private @Nullable String name;

  @Option(
      names = "--managed",
      description =
          "A platform such as systemd restarts this command, so the verb start does not launch"
              + " it.")
  private boolean managed;

  @Override
  public int run(ProgramCall call) throws IOException {
    Path whole = LocalPaths.withoutDots(call.workingFolder().resolve(folder));
    if (managed && launch(whole).staysRemoved()) {
      NodeLaunch removed = launch(whole);
      Path certificate = removed.file().credentials(removed.node().id()).certificate();
      call.err()
          .println(
              "lab: "
                  + removed.node().id()
                  + " was removed from the cluster; it waits until a deployment adds it again");
      Files.writeString(
          Files.createDirectories(whole.resolve("run")).resolve("certificate"),
          certificate + "\n" + Files.readString(certificate));
      return task.equals("check") ? 0 : REMOVED;
    }
    switch (task) {
      case "check" -> launch(whole).check();
      case "prepare" -> {
        NodeLaunch launch = launch(whole);
        launch.check();
        launch
            .setOldDataAside()
            .ifPresent(old ->
                call.out()
                    .println(
                        "the node joins as a new member; its data from before its removal is in "
                            + old));
        launch.write(call.settings(whole), managed);
      }
      case "powerloss" -> call.out().println(DiskTask.losePower(whole.resolve("data")));
      case "corrupt" -> {
        String input = new String(System.in.readNBytes(MAX_INPUT_BYTES), StandardCharsets.UTF_8);
        DiskTask.corrupt(whole.resolve("data"), input.lines().toList())
            .forEach(call.out()::println);
      }
      default -> throw new UsageException("lab node --help lists what a node can do");
    }
    return 0;
  }

  private NodeLaunch launch(Path whole) throws IOException {
    return NodeLaunch.of(
        whole,
        cluster == null ? whole.resolveSibling(ClusterFile.NAME) : cluster,
        name == null ? String.valueOf(whole.getFileName()) : name);
  }
}
