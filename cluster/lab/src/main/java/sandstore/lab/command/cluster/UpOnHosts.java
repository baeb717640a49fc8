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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.ClusterSpec;
import sandstore.lab.cluster.JoinedCluster;
import sandstore.lab.deploy.Deployment;
import sandstore.lab.deploy.SshPlatform;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.transport.DaemonThreads;

/**
 * {@code up --on}: deploys to the folder {@code hosts} of the home, starts the nodes over ssh, and
 * joins them. It founds the cluster only once, so that it never replaces one that has lost its
 * disks.
 */
record UpOnHosts(CommandContext context, List<String> hosts) {
  private static final int STEPS_PER_NODE = 4;

  /** Starts them. A cluster that exists keeps its settings. */
  void run(ClusterSpec spec) throws IOException, InterruptedException {
    if (context.isRemote() || !context.isTrusted()) {
      throw new UsageException("only the lab's own prompt or script may use ssh");
    }
    context.lab().lifecycle().requireDown();
    Path folder = context.lab().home().resolve("hosts");
    Path unfounded = folder.resolve("unfounded");
    boolean neverStarted =
        Files.exists(unfounded) && !Files.exists(folder.resolve(SshPlatform.STARTED));
    Deployment deployment =
        Deployment.plan("ssh", folder, Map.of("on", String.join(",", hosts)), neverStarted);
    requireSameHosts(deployment, Files.exists(unfounded));
    for (String login : deployment.options().hosts()) {
      if (new InetSocketAddress(SshPlatform.hostOf(login), 0).isUnresolved()) {
        throw new UsageException(
            "there is no host " + SshPlatform.hostOf(login) + "; nothing was started",
            "use a name or an address that all hosts know");
      }
    }
    if (neverStarted) {
      deployment = withSettings(deployment, spec);
    }
    deployment.write(usual -> settings(usual, spec));
    if (deployment.isNew()) {
      LabHome.replace(unfounded, new byte[0]);
    }
    startNodes(folder.resolve(SshPlatform.SCRIPT));
    Join.open(context, folder);
    JoinedCluster joined = context.cluster().joined().orElseThrow();
    if (Files.exists(unfounded)) {
      joined.initIfNew((done, total, what) -> context.progress("init", done, total, "nodes", what));
      Files.delete(unfounded);
    } else {
      joined.awaitAllReady(
          (done, total, what) -> context.progress("join", done, total, "nodes", what));
    }
    Join.report(context, "up", "started and joined");
    context.note(
        "it goes on without the lab; to stop it: sh "
            + CommandLineParser.quoted(folder.resolve(SshPlatform.SCRIPT).toString())
            + " stop");
  }

  private static ClusterFile.Settings settings(ClusterFile.Settings usual, ClusterSpec spec) {
    return new ClusterFile.Settings(
        usual.format(),
        spec.replicas(),
        spec.placement(),
        spec.chunkSize(),
        spec.electionTimeout(),
        usual.repairGrace(),
        usual.lease());
  }

  /** After a refused first start only the id and the keys stay, so hosts keep their copies. */
  private static Deployment withSettings(Deployment deployment, ClusterSpec spec) {
    return new Deployment(
        deployment.platform(),
        deployment.folder(),
        deployment.options(),
        deployment
            .before()
            .map(
                file ->
                    new ClusterFile(
                        file.file(),
                        file.cluster(),
                        file.keys(),
                        settings(file.settings(), spec),
                        file.nodes())));
  }

  /** Another host would get an empty node, and the leader would give up the data of the old one. */
  private void requireSameHosts(Deployment deployment, boolean unfounded) {
    List<String> before =
        deployment.before().stream()
            .flatMap(file -> file.nodes().stream())
            .map(node -> node.address().getHost())
            .toList();
    List<String> now = deployment.options().hosts().stream().map(SshPlatform::hostOf).toList();
    if (!unfounded && !now.subList(0, before.size()).equals(before)) {
      throw new UsageException(
          "this home has a cluster on " + String.join(",", before),
          "name these hosts first; another --home DIR has a cluster of its own");
    }
  }

  private void startNodes(Path script) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", script.toString(), "start").redirectErrorStream(true).start();
    BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
    new DaemonThreads("hosts-output")
        .newThread(
            () -> {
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
      String last = "";
      int steps = 0;
      for (Optional<String> line = lines.take(); line.isPresent(); line = lines.take()) {
        last = line.get();
        if (!last.startsWith("lab: ")) {
          context.progress("up", steps++, (long) STEPS_PER_NODE * hosts.size(), "steps", last);
        }
      }
      if (process.waitFor() != 0) {
        throw new UsageException(last.replaceFirst("^lab: ", ""));
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroy);
      process.toHandle().destroy();
    }
  }
}
