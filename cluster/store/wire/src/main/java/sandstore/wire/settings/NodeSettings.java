package sandstore.wire.settings;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import sandstore.wire.NodeId;
import sandstore.wire.TlsCredentials;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.file.HomeFile;

/**
 * The settings with which a node starts. The lab writes them to {@code node.properties} in the
 * node's folder.
 *
 * @param cluster id of the cluster; a folder of another cluster is refused
 * @param node this node's name
 * @param topology {@code basic}, {@code replicated} or {@code raft}
 * @param nodes all nodes of the cluster, this one among them, in order
 * @param zones the zone of each of {@code nodes}, in the same order
 * @param replicas the target number of copies of each chunk
 * @param minReplicas the number of copies that a commit requires
 * @param placement the name of the policy that chooses nodes for chunks
 * @param chunkSize in bytes
 * @param timing its timers
 * @param folder contains all data of the node
 * @param tokenFile contains the lab's token
 * @param port the port to listen on. If it is 0 or in use, the system chooses one
 * @param fresh true only at the node's first start in this cluster. Only then may its folder be
 *     empty, because a voter that lost its vote could vote twice
 * @param generation starts at 1, and grows each time the node loses its data
 * @param founder whether the node is in the initial configuration. A node that joins later learns
 *     the voters from the log
 * @param listenAddress the host and the TLS credentials
 * @param elections when Raft's timers may change the leader
 */
public record NodeSettings(
    String cluster,
    NodeId node,
    String topology,
    List<NodeId> nodes,
    List<String> zones,
    int replicas,
    int minReplicas,
    String placement,
    int chunkSize,
    Timing timing,
    Path folder,
    Path tokenFile,
    int port,
    boolean fresh,
    long generation,
    boolean founder,
    ListenAddress listenAddress,
    ElectionMode elections) {

  public static final String FILE = "node.properties";

  /** The newest format of the log and of a home that this version knows. */
  public static final int NEWEST_FORMAT = StoragePolicy.EXACT_VERSIONS_FORMAT;

  /** The file in the node's folder with the fault configuration at start, as binary protobuf. */
  public static final String FAULT_CONFIG_FILE = "orders";

  /** The clock of a cluster that a lab runs, relative to the folder of the token. */
  public static final String CLOCK_FILE = HomeFile.PRIVATE_FOLDER + "/cluster.clock";

  /** Marks the folder of a node that has left the cluster permanently. */
  public static final String RETIRED_FILE = "retired";

  /** The file in the node's folder with a {@code ForcedConfiguration}, as binary protobuf. */
  public static final String FORCED_CONFIGURATION_FILE = "forced-configuration";

  public NodeSettings {
    nodes = List.copyOf(nodes);
    zones = List.copyOf(zones);
  }

  public List<NodeId> others() {
    return nodes.stream().filter(n -> !n.equals(node)).toList();
  }

  public String zoneOf(NodeId other) {
    int at = nodes.indexOf(other);
    return at < 0 ? "" : zones.get(at);
  }

  /** The text of {@link #FILE}: ASCII, in which Java escapes every other character. */
  public byte[] toBytes() {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      toProperties().store(text, "written by the lab at each start");
    } catch (IOException e) {
      throw new UncheckedIOException("failed to write to memory", e);
    }
    return text.toByteArray();
  }

  /**
   * Reads what {@link #toBytes} wrote.
   *
   * @throws IllegalArgumentException naming the property that is missing or not a number
   */
  public static NodeSettings of(byte[] text) {
    Properties p = new Properties();
    try {
      p.load(new ByteArrayInputStream(text));
    } catch (IOException e) {
      throw new UncheckedIOException("failed to read from memory", e);
    }
    return of(p);
  }

  public Properties toProperties() {
    Properties p = new Properties();
    p.setProperty("cluster", cluster);
    p.setProperty("node", node.name());
    p.setProperty("topology", topology);
    p.setProperty("nodes", String.join(",", nodes.stream().map(NodeId::name).toList()));
    p.setProperty("zones", String.join(",", zones));
    p.setProperty("replicas", Integer.toString(replicas));
    p.setProperty("minReplicas", Integer.toString(minReplicas));
    p.setProperty("placement", placement);
    p.setProperty("chunkSizeBytes", Integer.toString(chunkSize));
    timing.write(p::setProperty);
    p.setProperty("folder", folder.toString());
    p.setProperty("tokenFile", tokenFile.toString());
    p.setProperty("port", Integer.toString(port));
    p.setProperty("fresh", Boolean.toString(fresh));
    p.setProperty("generation", Long.toString(generation));
    p.setProperty("founder", Boolean.toString(founder));
    p.setProperty("elections", elections.name());
    p.setProperty("host", listenAddress.host());
    if (listenAddress.credentials().isPresent()) {
      TlsCredentials credentials = listenAddress.credentials().get();
      p.setProperty("certificateFile", credentials.certificate().toString());
      p.setProperty("keyFile", credentials.key().toString());
      p.setProperty("authorityFile", credentials.authority().toString());
    }
    return p;
  }

  /** Whether nodes campaign only on command, and send entries one by one. */
  public boolean manual() {
    return timing.manual();
  }

  /**
   * @throws IllegalArgumentException naming the property that is missing or not a number
   */
  public static NodeSettings of(Properties p) {
    return new NodeSettings(
        text(p, "cluster"),
        new NodeId(text(p, "node")),
        text(p, "topology"),
        Arrays.stream(text(p, "nodes").split(",")).map(NodeId::new).toList(),
        Arrays.asList(text(p, "zones").split(",", -1)),
        (int) number(p, "replicas"),
        (int) number(p, "minReplicas"),
        text(p, "placement"),
        (int) number(p, "chunkSizeBytes"),
        Timing.read(key -> p.getProperty(key, "")),
        Path.of(text(p, "folder")),
        Path.of(text(p, "tokenFile")),
        (int) number(p, "port"),
        Boolean.parseBoolean(p.getProperty("fresh", "false")),
        number(p, "generation"),
        Boolean.parseBoolean(text(p, "founder")),
        new ListenAddress(p.getProperty("host", ListenAddress.LOOPBACK.host()), credentials(p)),
        ElectionMode.valueOf(p.getProperty("elections", ElectionMode.AUTOMATIC.name())));
  }

  /** Requires all three files or none. */
  private static Optional<TlsCredentials> credentials(Properties p) {
    List<String> keys = List.of("certificateFile", "keyFile", "authorityFile");
    if (keys.stream().allMatch(key -> p.getProperty(key) == null)) {
      return Optional.empty();
    }
    List<Path> files = keys.stream().map(key -> Path.of(text(p, key))).toList();
    return Optional.of(new TlsCredentials(files.get(0), files.get(1), files.get(2)));
  }

  private static String text(Properties p, String key) {
    String value = p.getProperty(key);
    if (value == null) {
      throw new IllegalArgumentException("missing property " + key);
    }
    return value;
  }

  private static long number(Properties p, String key) {
    try {
      return Long.parseLong(text(p, key));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("property " + key + " is not a number", e);
    }
  }
}
