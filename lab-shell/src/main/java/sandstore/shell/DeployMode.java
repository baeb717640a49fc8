// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.consent.ConsentStore;
import sandstore.lab.deploy.Deployment;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.text.English;

/** {@code lab deploy}. */
@Command(
    name = "lab deploy",
    description = "Writes a cluster file, keys, and what a platform needs to run the nodes.",
    sortOptions = false,
    footer = {
      "",
      "Run the command again to add nodes, raise --replicas, change the image, or copy",
      "renewed certificates. The cluster's id, its keys and the options that you omit",
      "are unchanged. Each node stays on its host, whatever the order of --on. To move",
      "a node, write node2=HOST.",
      "",
      "  lab deploy ssh class --on host1,host2,host3",
      "  lab deploy compose demo",
      "  lab deploy kubernetes k8s --nodes 5"
    })
final class DeployMode implements MachineMode {
  @Parameters(
      index = "0",
      paramLabel = "PLATFORM",
      description = "ssh, systemd, compose or kubernetes.")
  private String platform = "";

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description = "The output folder; it will contain secret keys.")
  private Path folder = Path.of("");

  @Option(
      names = "--on",
      paramLabel = "HOST",
      split = ",",
      description = "ssh, systemd: [NODE=][USER@]HOST of each node.")
  private List<String> hosts = List.of();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "compose, kubernetes: the number of nodes, 1 to 15 (default: 3).")
  private @Nullable Integer nodes;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "The number of copies of each chunk (default: 3).")
  private @Nullable Integer replicas;

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "The port of the nodes (default: 7400). Forwarded ports get the next numbers.")
  private @Nullable Integer port;

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description = "compose, kubernetes: the container image of the lab.")
  private @Nullable String image;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "kubernetes: the namespace (default: sandstore).")
  private @Nullable String namespace;

  @Option(
      names = "--disk",
      paramLabel = "SIZE",
      description = "kubernetes: the size of each node's volume claim (default: 10Gi).")
  private @Nullable String disk;

  @Option(
      names = "--gateway-host",
      paramLabel = "NAME",
      split = ",",
      description = "Additional host names for the gateway's certificate.")
  private List<String> gatewayHosts = List.of();

  @Option(
      names = "--force",
      description =
          "Allow fewer nodes (drain and remove them first), allow nodes to change hosts, and"
              + " replace unrelated files.")
  private boolean force;

  @Override
  public int run(ProgramCall call) throws IOException {
    Map<String, String> given = new HashMap<>();
    BiConsumer<String, @Nullable Object> add =
        (key, value) -> {
          if (value != null && !value.toString().isEmpty()) {
            given.put(key, value.toString());
          }
        };
    add.accept("on", String.join(",", hosts));
    add.accept("nodes", nodes);
    add.accept("replicas", replicas);
    add.accept("port", port);
    add.accept("image", image);
    add.accept("namespace", namespace);
    add.accept("disk", disk);
    add.accept("gateway-host", String.join(",", gatewayHosts));
    Deployment deployment =
        Deployment.plan(platform, call.workingFolder().resolve(folder), given, force)
            .withDefaultImage("sandstore-lab:" + Main.version());
    deployment.write(UnaryOperator.identity());
    rememberOwn(call, ClusterFile.read(deployment.folder()));
    String typed = Style.sanitize(CommandLineParser.quoted(folder.toString()));
    deployment.changes().forEach(call.out()::println);
    int count = deployment.options().nodes();
    call.out()
        .println(
            "wrote a cluster of "
                + English.count(count, "node")
                + " to "
                + typed
                + "; keep its keys secret. Next:");
    call.out().println("  " + deployment.platform().startLine(typed));
    call.out()
        .println("  lab --join " + typed + (deployment.isNew() ? "    and there, once: init" : ""));
    return 0;
  }

  /** A lab in the usual home then joins without a question. The deployment works without that. */
  private static void rememberOwn(ProgramCall call, ClusterFile file) {
    try {
      new ConsentStore(Main.home(call.arguments())).addOwn(file);
    } catch (IOException | UsageException e) {
      call.err()
          .println(
              "lab: the home cannot remember that this cluster is yours, so lab --join will ask: "
                  + Style.sanitize(ErrorText.of(e)));
    }
  }
}
