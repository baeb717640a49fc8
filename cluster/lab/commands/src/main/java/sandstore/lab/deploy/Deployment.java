// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import com.google.common.base.Joiner;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.certificates.CertificateAuthority;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.OwnFiles;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;
import sandstore.wire.Token;
import sandstore.wire.file.HomeFile;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.FoundingRecord;
import sandstore.wire.standalone.KeyValueFile;

/**
 * A folder with all that a cluster without a lab needs. A second deployment to the same folder
 * keeps the cluster's id, its keys, its settings, the host of each node, and the options that it
 * does not name.
 *
 * @param before the cluster file that is there already, with the changes that were asked for
 */
public record Deployment(
    Platform platform, Path folder, DeployOptions options, Optional<ClusterFile> before) {
  public static final int GATEWAY_PORT = 9000;

  /** The name of the gateway's own certificate, as a client of the nodes. */
  public static final NodeId GATEWAY = new NodeId("gateway");

  static final String OPTIONS_FILE = "deploy.options";
  private static final Duration VALIDITY = Duration.ofDays(365);
  private static final Set<String> COMMON = Set.of("replicas", "port", "gateway-host");

  /**
   * Checks a request. It changes no file of the cluster.
   *
   * @param given values by the names of their options
   * @param force whether the cluster may lose nodes, nodes may move, and unrelated files may be
   *     replaced
   * @throws UsageException if it makes no sense
   */
  public static Deployment plan(
      String platformName, Path folder, Map<String, String> given, boolean force)
      throws IOException {
    Platform platform = named(platformName);
    for (String option : given.keySet()) {
      if (!COMMON.contains(option) && !platform.options().contains(option)) {
        throw new UsageException(
            platform.name() + " has no option --" + option, "lab deploy --help lists them");
      }
    }
    Path root = LocalPaths.withoutDots(folder);
    Map<String, String> earlier = earlierOptions(root, platform);
    Map<String, String> values = new HashMap<>(earlier);
    values.putAll(given);
    DeployOptions options = new DeployOptions(values);
    if (platform.options().contains("on") && options.hosts().isEmpty()) {
      throw new UsageException(
          platform.name() + " needs the host of each node", "--on host1,host2,host3");
    }
    Optional<ClusterFile> before =
        Files.exists(root.resolve(ClusterFile.NAME))
            ? Optional.of(ClusterFile.read(root))
            : Optional.empty();
    boolean started =
        before.isPresent()
            && (Files.exists(root.resolve(SshPlatform.STARTED))
                || FoundingRecord.beside(before.get()).exists());
    DeployOptions last = new DeployOptions(before.isPresent() ? earlier : Map.of());
    if (!options.hosts().isEmpty() && (given.containsKey("on") || before.isEmpty())) {
      options =
          options.with(
              "on",
              HostAssignment.format(
                  new HostAssignment(last.logins(), started, force).assign(options.hosts())));
    }
    if (before.isEmpty()) {
      requireNodesFor(options);
      return new Deployment(platform, root, options, before);
    }
    ReleasedDeployment.upgrade(root, platform);
    if (!force) {
      requireSamePlace(before.get(), last, options, started);
      requireOwnFiles(platform, before.get(), options);
    }
    ClusterFile file =
        given.containsKey("replicas") ? withReplicas(before.get(), options) : before.get();
    return new Deployment(
        platform,
        root,
        options,
        Optional.of(options.port() == last.port() ? file : withoutPorts(file)));
  }

  /** Throws {@link UsageException} if {@link #write} would replace a file of the user. */
  public void requireOwnFiles() throws IOException {
    if (before.isPresent()) {
      requireOwnFiles(platform, before.get(), options);
    }
  }

  private static void requireOwnFiles(Platform platform, ClusterFile file, DeployOptions options)
      throws IOException {
    Path folder = file.file().resolveSibling("");
    for (String name : platform.generatedFiles(file, options.nodeIds())) {
      if (!new OwnFiles(folder).isFree(name)) {
        throw new UsageException(
            Style.sanitize(folder.resolve(name).toString())
                + " exists already, and is not as lab deploy wrote it; nothing was changed",
            "move it away, or lab deploy with --force replaces it");
      }
    }
    CertificateAuthority authority = CertificateAuthority.open(file.keys());
    authority.requireUnedited(GatewaySecrets.https(file.keys()).certificate());
    for (NodeId owner : ownersOfKeys(options)) {
      if (!authority.has(owner)) {
        CertificateAuthority.requireFree(file.keys(), owner);
      }
    }
  }

  private static Iterable<NodeId> ownersOfKeys(DeployOptions options) {
    return Iterables.concat(options.nodeIds(), List.of(NodeId.LAB, NodeId.CLIENT, GATEWAY));
  }

  private static void requireNodesFor(DeployOptions options) {
    int replicas = options.replicas();
    if (replicas > options.nodes()) {
      throw new UsageException(
          replicas + " replicas need " + replicas + " nodes, not " + options.nodes());
    }
  }

  private static void requireSamePlace(
      ClusterFile file, DeployOptions last, DeployOptions options, boolean started) {
    if (file.nodes().size() > options.nodes()) {
      throw new UsageException(
          "fewer nodes would lose their chunks and votes",
          "drain and member remove them in the lab; then lab deploy with --force");
    }
    if (started && !options.hosts().isEmpty() && options.port() != last.port()) {
      throw new UsageException(
          "the nodes of this cluster listen from port " + last.port() + " on; nothing was changed",
          "to change that, stop all nodes, and add --force");
    }
    if (started && !options.namespace().equals(last.namespace())) {
      throw new UsageException(
          "this cluster has its data in the namespace "
              + last.namespace()
              + "; nothing was changed",
          "another cluster needs a new folder; if you have moved the claims, add --force");
    }
  }

  private static ClusterFile withReplicas(ClusterFile file, DeployOptions options) {
    int replicas = file.settings().replicas();
    if (options.replicas() < replicas) {
      throw new UsageException(
          "this cluster has " + replicas + " replicas, and that number can only rise",
          "to store new files with fewer copies: policy / --copies N");
    }
    if (options.replicas() > replicas) {
      requireNodesFor(options);
    }
    return file.withSettings(file.settings().withReplicas(options.replicas()));
  }

  private static ClusterFile withoutPorts(ClusterFile file) {
    return file.withNodes(
        file.nodes().stream()
            .map(node ->
                new ClusterFile.Entry(
                    node.address().toBuilder().clearPort().build(), node.zone(), "", ""))
            .toList());
  }

  private static Platform named(String name) {
    List<Platform> all =
        ServiceLoader.load(Platform.class).stream().map(ServiceLoader.Provider::get).toList();
    String known = all.stream().map(Platform::name).sorted().collect(Collectors.joining(", "));
    return all.stream()
        .filter(platform -> platform.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(() ->
            new UsageException(
                "there is no platform " + Style.sanitize(name), "platforms are " + known));
  }

  private static Map<String, String> earlierOptions(Path root, Platform platform)
      throws IOException {
    Map<String, String> earlier = new HashMap<>();
    if (!Files.exists(root.resolve(OPTIONS_FILE))) {
      if (Files.exists(root)) {
        try (Stream<Path> files = Files.isDirectory(root) ? Files.list(root) : Stream.of(root)) {
          if (files.anyMatch(file -> !file.equals(root.resolve(HomeFile.PRIVATE_FOLDER)))) {
            throw new UsageException(root + " has other files", "name a new folder");
          }
        }
      }
      return earlier;
    }
    KeyValueFile file = new KeyValueFile(root.resolve(OPTIONS_FILE));
    file.keys().forEach(key -> earlier.put(key, file.text(key, "")));
    String other = earlier.remove("platform");
    if (!platform.name().equals(other)) {
      throw new UsageException(root + " has a cluster for " + other, "name a new folder");
    }
    return earlier;
  }

  /** Sets the image of a platform that needs one and has none yet. Later deployments keep it. */
  public Deployment withDefaultImage(String image) {
    Map<String, String> values = new HashMap<>(options.values());
    if (platform.options().contains("image")) {
      values.putIfAbsent("image", image);
    }
    return new Deployment(platform, folder, new DeployOptions(values), before);
  }

  /**
   * One sentence for each node that an existing cluster loses or gains, or that gets another host.
   */
  public List<String> changes() {
    if (before.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    before.get().nodes().stream()
        .filter(node -> !options.nodeIds().contains(node.id()))
        .forEach(node -> lines.add(node.id() + " is no longer in the cluster file"));
    options
        .logins()
        .forEach((node, login) -> {
          String host = SshPlatform.hostOf(login);
          Optional<String> old = before.get().entry(node).map(entry -> entry.address().getHost());
          if (old.isEmpty()) {
            lines.add(node + " is new, on " + host);
          } else if (!old.get().equalsIgnoreCase(host)) {
            lines.add(
                node + " moves from " + old.get() + " to " + host + "; its data is not copied");
          }
        });
    return lines;
  }

  /** Whether the folder had no cluster before. */
  public boolean isNew() {
    return before.isEmpty();
  }

  /**
   * Writes all files. After a failure, the same call goes on.
   *
   * @param adjust changes the settings of a new cluster
   */
  public void write(UnaryOperator<ClusterFile.Settings> adjust) throws IOException {
    LabHome.makeFolder(folder);
    if (isNew()) {
      ReleasedDeployment.markCurrent(folder);
      writeOptions(); // marks the folder as a deployment
    }
    String id =
        before
            .map(ClusterFile::cluster)
            .orElseGet(() -> "c" + Token.random().hex().substring(0, 16));
    ClusterFile.Settings settings =
        before
            .map(ClusterFile::settings)
            .orElseGet(
                () -> adjust.apply(ClusterFile.Settings.DEFAULT.withReplicas(options.replicas())));
    ClusterFile file =
        new ClusterFile(
            folder.resolve(ClusterFile.NAME),
            id,
            folder.resolve("keys"),
            settings,
            platform.entries(id, options, before.map(ClusterFile::nodes).orElse(List.of())));
    writeKeys(file);
    if (isNew() || !ClusterFile.read(folder).text().equals(file.text())) {
      writeEditable(ClusterFile.NAME, file.text());
    }
    platform.write(file, options);
    writeOptions(); // last, so that the same call after a failure plans the same change
  }

  private void writeOptions() throws IOException {
    String saved = Joiner.on('\n').withKeyValueSeparator(" = ").join(options.values());
    writeEditable(OPTIONS_FILE, "platform = " + platform.name() + "\n" + saved + "\n");
  }

  /** The new text has the user's settings, but not her comments. */
  private void writeEditable(String name, String text) throws IOException {
    new OwnFiles(folder).keepIfEdited(name);
    DeployFiles.write(folder, name, text);
  }

  private void writeKeys(ClusterFile file) throws IOException {
    Path keys = file.keys();
    if (before.isPresent()) { // new keys would lock the running nodes out
      var unused = file.token();
    }
    CertificateAuthority authority =
        before.isPresent() || CertificateAuthority.exists(keys)
            ? CertificateAuthority.open(keys)
            : CertificateAuthority.create(keys);
    for (NodeId owner : ownersOfKeys(options)) {
      // A node that joins gets a new key; see MemberKey.
      boolean joins = owner.isNode() && before.isPresent() && before.get().entry(owner).isEmpty();
      if (joins || !authority.has(owner)) {
        authority.issue(owner, VALIDITY);
      }
    }
    if (!Files.exists(file.tokenFile())) {
      DeployFiles.writeSecret(file.tokenFile(), Token.random().hex() + "\n");
    }
    GatewaySecrets.createIfMissing(keys);
    List<String> hosts =
        Stream.of(
                List.of("localhost", "127.0.0.1"),
                platform.gatewayHosts(options),
                options.gatewayHosts())
            .flatMap(List::stream)
            .map(host -> host.toLowerCase(Locale.ROOT))
            .distinct()
            .toList();
    authority.issueServer(GatewaySecrets.https(keys), hosts, VALIDITY);
  }
}
