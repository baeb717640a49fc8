// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.deploy.Deployment;
import sandstore.lab.deploy.SshPlatform;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.wire.NodeId;
import sandstore.wire.ProcessTree;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.FoundingRecord;
import sandstore.wire.transport.DaemonThreads;

/**
 * {@code up --on}: deploys to the folder {@code hosts} of the home, starts the nodes over ssh, and
 * joins them. It founds the cluster only once, so that it never replaces one that has lost its
 * disks.
 */
record UpOnHosts(CommandContext context, List<String> hosts) {
  private static final int STEPS_PER_NODE = 4;
  private static final Pattern NOT_STARTED =
      Pattern.compile("lab: ((node[0-9]+) was not started: .*)");
  private static final int SOME_STARTED = 1;
  private static final int REFUSED = 2;

  /** Starts them. A cluster that exists keeps its settings. */
  void run(ClusterSpec spec) throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    context.lab().lifecycle().requireDown();
    Path folder = context.lab().home().resolve("hosts");
    Path unfounded = folder.resolve("unfounded");
    boolean neverStarted =
        Files.exists(unfounded)
            && !Files.exists(folder.resolve(SshPlatform.STARTED))
            && !(Files.exists(folder.resolve(ClusterFile.NAME))
                && FoundingRecord.beside(ClusterFile.read(folder)).exists());
    Deployment deployment =
        Deployment.plan(
            "ssh",
            folder,
            Map.of("on", neverStarted ? byPosition() : String.join(",", hosts)),
            neverStarted);
    if (neverStarted) {
      deployment.requireOwnFiles();
      deployment = afresh(deployment, spec);
    }
    requireKnownHosts(deployment);

    deployment.write(usual -> settings(usual, spec));
    context.consent().store().addOwn(ClusterFile.read(folder));
    if (deployment.isNew()) {
      LabHome.replace(unfounded, new byte[0]);
    }
    SortedMap<NodeId, String> missing = startNodes(folder.resolve(SshPlatform.SCRIPT));
    missing.values().forEach(context::note);
    Join.open(context, folder);
    JoinedCluster joined = context.cluster().joined().orElseThrow();
    if (Files.exists(unfounded)) {
      joined.initIfNew((done, total, what) -> context.progress("init", done, total, "nodes", what));
      Files.delete(unfounded);
    } else {
      joined.awaitStarted(
          missing.keySet(),
          (done, total, what) -> context.progress("join", done, total, "nodes", what));
    }
    Join.report(context, "up", "started and joined");
    context.note(
        "the cluster keeps running without the lab; to stop it: sh "
            + CommandLineParser.quoted(folder.resolve(SshPlatform.SCRIPT).toString())
            + " stop");
  }

  private static ClusterFile.Settings settings(ClusterFile.Settings usual, ClusterSpec spec) {
    return new ClusterFile.Settings(
        usual.format(),
        spec.replicas(),
        spec.placement(),
        spec.chunkSize(),
        spec.timing(),
        usual.repairGrace(),
        usual.lease());
  }

  /** Numbers the nodes as a first deployment does, unless the user has named some. */
  private String byPosition() {
    boolean named = hosts.stream().anyMatch(host -> host.contains("="));
    return IntStream.range(0, hosts.size())
        .mapToObj(at -> (named ? "" : NodeId.of(at + 1) + "=") + hosts.get(at).strip())
        .collect(Collectors.joining(","));
  }

  /** After a refused first start only the id and the keys stay, so hosts keep their copies. */
  private static Deployment afresh(Deployment deployment, ClusterSpec spec) {
    return new Deployment(
        deployment.platform(),
        deployment.folder(),
        deployment.options(),
        deployment
            .before()
            .map(file -> file.withSettings(settings(file.settings(), spec)).withNodes(List.of())));
  }

  /** Checks only new hosts, because the name of a host that is off may have no address. */
  private static void requireKnownHosts(Deployment deployment) {
    List<String> before =
        deployment.before().stream()
            .flatMap(file -> file.nodes().stream())
            .map(node -> node.address().getHost())
            .toList();
    for (String login : deployment.options().logins().values()) {
      String host = SshPlatform.hostOf(login);
      if (!before.contains(host) && new InetSocketAddress(host, 0).isUnresolved()) {
        throw new UsageException(
            "there is no host " + host + "; nothing was started",
            "use a name or an address that all hosts know");
      }
    }
  }

  /**
   * Returns a sentence for each node that the script could not start, although it started others.
   */
  private SortedMap<NodeId, String> startNodes(Path script)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", script.toString(), "start").redirectErrorStream(true).start();
    BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
    new DaemonThreads("hosts-output")
        .newThread(() -> {
          try {
            process
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> lines.add(Optional.of(Style.sanitize(line))));
          } finally {
            lines.add(Optional.empty());
          }
        })
        .start();
    try {
      SortedMap<NodeId, String> missing = new TreeMap<>();
      String last = "";
      int steps = 0;
      for (Optional<String> line = lines.take(); line.isPresent(); line = lines.take()) {
        last = line.get();
        Matcher skipped = NOT_STARTED.matcher(last);
        if (skipped.matches()) {
          missing.put(new NodeId(skipped.group(2)), skipped.group(1));
        } else if (!last.startsWith("lab: ")) {
          context.progress("up", steps++, (long) STEPS_PER_NODE * hosts.size(), "steps", last);
        }
      }
      int status = process.waitFor();
      if (status == 0 || (status == SOME_STARTED && !missing.isEmpty())) {
        return missing;
      }
      String problem = last.replaceFirst("^lab: ", "");
      throw status == REFUSED
          ? new UsageException(problem)
          : new UnknownOutcome(Failure.Code.UNREACHABLE, problem);
    } finally {
      ProcessTree.descendants(process).forEach(ProcessHandle::destroy);
      process.toHandle().destroy();
    }
  }
}
