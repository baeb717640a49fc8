// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import com.google.common.collect.Iterables;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.proto.Address;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;
import sandstore.wire.Token;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.settings.ListenAddress;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.Timing;

/**
 * Describes a cluster whose nodes run without a lab. {@code lab deploy} writes it. Nodes, labs,
 * gateways and clients read it.
 *
 * @param file where it is, absolute
 * @param cluster the id, which is also in the folder of each node
 * @param keys the folder with the token and the certificates
 * @param nodes 1 to 15, in order
 */
public record ClusterFile(
    Path file, String cluster, Path keys, Settings settings, List<Entry> nodes) {
  /** The usual name of the file. */
  public static final String NAME = "sandstore.cluster";

  public static final int MAX_NODES = 15;

  /** The first format that nodes without a lab can have. */
  public static final int OLDEST_FORMAT = 5;

  private static final int MAX_PORT = 65_535;
  private static final Pattern ADDRESS =
      Pattern.compile("(?:\\[([0-9a-fA-F:.]+)]|([\\w.-]+)):([1-9][0-9]{0,4})");

  /**
   * What all nodes have in common.
   *
   * @param format the format with which {@code init} founds the cluster
   * @param chunkSize in bytes
   * @param repairGrace how long the leader waits for a missing node before it re-replicates
   * @param lease how long faults outlive the lab that has set them
   */
  public record Settings(
      int format,
      int replicas,
      String placement,
      int chunkSize,
      Timing timing,
      Duration repairGrace,
      Duration lease) {
    /** A restart on a platform can take minutes, so the grace period is long. */
    public static final Settings DEFAULT =
        new Settings(
            NodeSettings.NEWEST_FORMAT,
            3,
            PlacementName.DEFAULT,
            8 << 20,
            Timing.DEFAULT.with(Timing.Setting.ELECTION_TIMEOUT, Duration.ofSeconds(1)),
            Duration.ofMinutes(5),
            Duration.ofSeconds(20));

    public Settings withReplicas(int copies) {
      return new Settings(format, copies, placement, chunkSize, timing, repairGrace, lease);
    }

    private static Timing readTiming(KeyValueFile values) throws IOException {
      try {
        Timing timing = Timing.read(key -> values.text(key, "")).over(DEFAULT.timing);
        timing.check();
        return timing;
      } catch (IllegalArgumentException e) {
        throw values.problem(e.getMessage() + "; write a time as a number of milliseconds");
      }
    }

    private static Settings read(KeyValueFile values) throws IOException {
      // Only a node has the policies, so a client cannot check the name.
      String placement =
          values
              .text("placement", DEFAULT.placement, "[A-Za-z]+", DEFAULT.placement)
              .toLowerCase(Locale.ROOT);
      return new Settings(
          values.number("format", DEFAULT.format, OLDEST_FORMAT, NodeSettings.NEWEST_FORMAT),
          values.number("replicas", DEFAULT.replicas, 1, MAX_NODES),
          placement,
          values.number("chunk-size-bytes", DEFAULT.chunkSize, 64 << 10, 64 << 20),
          readTiming(values),
          Duration.ofSeconds(
              values.number(
                  "repair-grace-seconds", (int) DEFAULT.repairGrace.toSeconds(), 1, 86_400)),
          Duration.ofSeconds(
              values.number("lease-seconds", (int) DEFAULT.lease.toSeconds(), 5, 3_600)));
    }
  }

  /**
   * One node.
   *
   * @param address where the reader of this file reaches it
   * @param command a shell line that runs {@code lab node FOLDER} on its host; empty if there is
   *     none
   * @param forward a shell line that forwards {@code address} to the node while it runs; or empty
   */
  public record Entry(Address address, String zone, String command, String forward) {
    public NodeId id() {
      return new NodeId(address.getNode());
    }

    private static Entry read(KeyValueFile values, NodeId node) throws IOException {
      String key = node + ".address";
      Matcher parts = ADDRESS.matcher(values.text(key, ""));
      if (!parts.matches() || Integer.parseInt(parts.group(3)) > MAX_PORT) {
        throw values.problem("it needs a line like " + key + " = host1:7400");
      }
      String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
      return new Entry(
          Address.newBuilder()
              .setNode(node.name())
              .setHost(host)
              .setPort(Integer.parseInt(parts.group(3)))
              .build(),
          values
              .text(node + ".zone", "zone" + node.number(), "(?i)zone[1-9][0-9]?", "zone1")
              .toLowerCase(Locale.ROOT),
          values.text(node + ".command", ""),
          values.text(node + ".forward", ""));
    }
  }

  public ClusterFile {
    nodes = List.copyOf(nodes);
  }

  /**
   * Reads a cluster file, or the one in a folder.
   *
   * @throws IOException with one line that names the file and the problem
   */
  public static ClusterFile read(Path fileOrFolder) throws IOException {
    Path named =
        (Files.isDirectory(fileOrFolder) ? fileOrFolder.resolve(NAME) : fileOrFolder)
            .toAbsolutePath();
    // After a link, .. is the parent of the link's target.
    Path file =
        Iterables.contains(named, Path.of("..")) && Files.exists(named)
            ? named.toRealPath()
            : named.normalize();
    KeyValueFile values = new KeyValueFile(file);
    String cluster = values.text("cluster", "", "[a-zA-Z][a-zA-Z0-9]{0,39}", "c1f2e3");
    Set<NodeId> names = new TreeSet<>();
    values.keys().stream()
        .map(key -> new NodeId(key.replaceFirst("\\..*", "")))
        .filter(NodeId::isNode)
        .forEach(names::add);
    if (names.isEmpty() || names.size() > MAX_NODES) {
      throw values.problem("it needs 1 to 15 lines like node1.address = host1:7400");
    }
    List<Entry> nodes = new ArrayList<>();
    for (NodeId node : names) {
      nodes.add(Entry.read(values, node));
    }
    Path keys = file.resolveSibling(values.text("keys", "keys", ".+", "keys"));
    Settings settings = Settings.read(values);
    values.requireAllRead();
    return new ClusterFile(file, cluster, keys, settings, nodes);
  }

  /** The text of the file. */
  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add("# A cluster of Sandstore Lab. A lab that joins it runs the commands in this file.");
    lines.add("cluster = " + cluster);
    lines.add("keys = " + file.resolveSibling("").relativize(keys));
    lines.add("format = " + settings.format);
    lines.add("replicas = " + settings.replicas);
    lines.add("placement = " + settings.placement);
    lines.add("chunk-size-bytes = " + settings.chunkSize);
    settings.timing.write((key, value) -> lines.add(key + " = " + value));
    lines.add("repair-grace-seconds = " + settings.repairGrace.toSeconds());
    lines.add("lease-seconds = " + settings.lease.toSeconds());
    for (Entry node : nodes) {
      lines.add("");
      lines.add(node.id() + ".address = " + hostAndPort(node.address));
      lines.add(node.id() + ".zone = " + node.zone);
      if (!node.command.isEmpty()) {
        lines.add(node.id() + ".command = " + node.command);
      }
      if (!node.forward.isEmpty()) {
        lines.add(node.id() + ".forward = " + node.forward);
      }
    }
    return String.join("\n", lines) + "\n";
  }

  /** Such as {@code host1:7400}. */
  public static String hostAndPort(Address address) {
    return HostAndPort.fromParts(address.getHost(), address.getPort()).toString();
  }

  public Optional<Entry> entry(NodeId node) {
    return nodes.stream().filter(entry -> entry.id().equals(node)).findFirst();
  }

  public List<Address> addresses() {
    return nodes.stream().map(Entry::address).toList();
  }

  public TlsCredentials credentials(NodeId owner) {
    return TlsCredentials.in(keys, owner);
  }

  public Path tokenFile() {
    return keys.resolve("token");
  }

  /**
   * Reads the secret that each call carries.
   *
   * @throws IOException if its file is missing or damaged
   */
  public Token token() throws IOException {
    try {
      return new Token(Files.readString(tokenFile(), StandardCharsets.ISO_8859_1).strip());
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(tokenFile() + " is missing or damaged; lab deploy writes it", e);
    }
  }

  /** A node with a loopback address listens only there. Any other listens on all addresses. */
  public ListenAddress listenAddress(Entry node) {
    String host = node.address.getHost();
    boolean loopback =
        host.equals("localhost")
            || (InetAddresses.isInetAddress(host)
                && InetAddresses.forString(host).isLoopbackAddress());
    return new ListenAddress(loopback ? host : "0.0.0.0", Optional.of(credentials(node.id())));
  }

  /** The same cluster with other settings. */
  public ClusterFile withSettings(Settings others) {
    return new ClusterFile(file, cluster, keys, others, nodes);
  }

  /** The same cluster with other addresses and commands. */
  public ClusterFile withNodes(List<Entry> others) {
    return new ClusterFile(file, cluster, keys, settings, others);
  }
}
