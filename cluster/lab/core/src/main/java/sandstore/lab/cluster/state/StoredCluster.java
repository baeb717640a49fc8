package sandstore.lab.cluster.state;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import sandstore.lab.health.LastResort;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.OwnFiles;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;
import sandstore.leaderless.QuorumRules;
import sandstore.proto.CopyCounts;
import sandstore.proto.QuorumSettings;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.object.ObjectKeys;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.settings.Timing;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.settings.TopologyKind;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.text.English;

/**
 * The content of {@code cluster.properties}: the cluster that the folders of a home belong to. It
 * is a properties file, because a JSON library takes longer to load than a node takes to spawn.
 *
 * @param cluster the id, which is also in every node's folder; JRaft requires a letter first
 * @param spec what {@code up} must ask for to use the data
 * @param format 1 until the log may hold an operation that the first release does not know
 * @param copies the cluster's number of copies. Only {@link #withCopies} changes it. The
 *     specification has fewer while there are fewer nodes
 */
public record StoredCluster(
    String cluster, ClusterSpec spec, NodeList nodeList, int format, int copies) {
  private static final String START_OR_RESET = LastResort.after(" starts it again", "reset");

  private static final int MAX_BYTES = 1 << 20;

  /** The newest format of the operations in a log. */
  public static final int NEWEST_FORMAT = NodeSettings.NEWEST_FORMAT;

  public static StoredCluster fresh(ClusterSpec spec) {
    byte[] id = new byte[8];
    new SecureRandom().nextBytes(id);
    return new StoredCluster(
        "c" + HexFormat.of().formatHex(id),
        spec,
        NodeList.of(spec),
        spec.has(TopologyFeature.QUORUMS)
            ? QuorumRules.FORMAT
            : spec.sites().isEmpty() ? 1 : NEWEST_FORMAT,
        spec.replicas());
  }

  /** The cluster that a cluster file describes. Its nodes decide the format. */
  public static StoredCluster of(ClusterFile file) {
    TreeMap<NodeId, NodeList.Member> members = new TreeMap<>();
    file.nodes()
        .forEach(
            node -> members.put(node.id(), new NodeList.Member(node.zone(), 1, true, true, false)));
    NodeList nodes = new NodeList(members);
    ClusterFile.Settings settings = file.settings();
    long timeout = settings.timing().electionTimeout().toMillis();
    ClusterSpec spec =
        new ClusterSpec(
            TopologyKind.RAFT,
            members.size(),
            nodes.zones().size(),
            Math.min(settings.replicas(), members.size()),
            settings.placement(),
            settings.chunkSize(),
            timeout < 1000 ? "fast" : timeout < 3000 ? "real" : "slow",
            settings.timing(),
            SiteLayout.NONE,
            QuorumSettings.getDefaultInstance());
    return new StoredCluster(file.cluster(), spec, nodes, NEWEST_FORMAT, settings.replicas());
  }

  /**
   * @throws IOException if the file cannot be read
   * @throws UsageException if the file is damaged
   */
  public static Optional<StoredCluster> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      Properties p = load(file);
      int format = number(p, "format");
      if (format < 1 || format > QuorumRules.FORMAT) {
        throw new IllegalArgumentException(
            "format " + format + ", which this version does not know");
      }
      TopologyKind topology = ClusterSpec.parseTopology(p.getProperty("topology", ""));
      ClusterSpec spec =
          new ClusterSpec(
              topology,
              number(p, "nodes"),
              number(p, "zones"),
              number(p, "replicas"),
              p.getProperty("placement", PlacementName.DEFAULT),
              number(p, "chunkSizeBytes"),
              p.getProperty("pace", ""),
              Timing.read(key -> p.getProperty(key, "")),
              SiteLayout.read(p),
              topology.has(TopologyFeature.QUORUMS)
                  ? readQuorum(p)
                  : QuorumSettings.getDefaultInstance());
      int copies = p.containsKey("copies") ? number(p, "copies") : spec.replicas();
      if (copies < 1 || copies > Math.max(Redundancy.MAX_COPIES, spec.quorum().getReplicas())) {
        throw new IllegalArgumentException(
            "the number of copies must be 1 to " + Redundancy.MAX_COPIES + ", not " + copies);
      }
      return Optional.of(
          new StoredCluster(
              p.getProperty("cluster", ""),
              spec,
              NodeList.read(p, spec),
              format,
              Math.max(copies, spec.replicas())));
    } catch (IllegalArgumentException | BadTextException | UsageException e) {
      throw new UsageException(
          file + " is damaged: " + e.getMessage(),
          "put its copy back, or start with another home: lab --home DIR");
    }
  }

  /**
   * @throws UsageException if the requested cluster cannot use this data; the hint names one that
   *     can
   */
  public void requireCompatible(ClusterSpec asked, Path home) {
    if (asked.fits(spec)) {
      return;
    }
    if (!spec.sites().isEmpty() || spec.has(TopologyFeature.QUORUMS)) {
      throw new UsageException(
          home
              + " holds the data of another cluster: "
              + spec.describe()
              + ", begun with "
              + fixedOptions(),
          spec.restartLine() + START_OR_RESET);
    }
    boolean usual = spec.placement().equals(PlacementName.DEFAULT);
    throw new UsageException(
        (home + " holds the data of another cluster: " + spec.describe())
            + (" in " + English.count(spec.zones(), "zone") + ", ")
            + (English.count(spec.replicas(), "replica"))
            + (usual ? "" : ", " + spec.placement() + " placement"),
        ("up " + spec.topology() + " --nodes " + spec.nodes())
            + (" --zones " + spec.zones() + " --replicas " + spec.replicas())
            + (usual ? "" : " --placement " + spec.placement())
            + START_OR_RESET);
  }

  private String fixedOptions() {
    return spec.has(TopologyFeature.QUORUMS)
        ? "--replicas %s --virtual-nodes %s --conflicts %s"
            .formatted(
                spec.replicas(),
                spec.quorum().getVirtualNodes(),
                QuorumRules.word(spec.quorum().getConflicts()))
        : spec.sites().options();
  }

  /** Only the fixed settings are stored, so each start begins with the safe switches. */
  private static QuorumSettings readQuorum(Properties p) {
    return QuorumRules.defaults(number(p, "nodes"), number(p, "replicas")).toBuilder()
        .setVirtualNodes(number(p, "virtualNodes"))
        .setConflicts(QuorumSettings.Conflicts.valueOf(p.getProperty("conflicts", "")))
        .build();
  }

  private static int number(Properties p, String key) {
    return Integer.parseInt(p.getProperty(key, ""));
  }

  public void write(Path file) throws IOException {
    Properties p = new Properties();
    p.setProperty("format", Integer.toString(format));
    p.setProperty("cluster", cluster);
    p.setProperty("topology", spec.topology().toString());
    p.setProperty("nodes", Integer.toString(spec.nodes()));
    p.setProperty("zones", Integer.toString(spec.zones()));
    p.setProperty("replicas", Integer.toString(spec.replicas()));
    if (copies != spec.replicas()) {
      p.setProperty("copies", Integer.toString(copies));
    }
    p.setProperty("placement", spec.placement());
    p.setProperty("chunkSizeBytes", Integer.toString(spec.chunkSize()));
    p.setProperty("pace", spec.pace());
    if (spec.has(TopologyFeature.QUORUMS)) {
      p.setProperty("virtualNodes", Integer.toString(spec.quorum().getVirtualNodes()));
      p.setProperty("conflicts", spec.quorum().getConflicts().name());
    }
    spec.chosen().write(p::setProperty);
    nodeList.write(p);
    spec.sites().write(p);
    OwnFiles own = new OwnFiles(file.toAbsolutePath().resolveSibling(""));
    String name = String.valueOf(file.getFileName());
    if (!own.isFree(name) && p.equals(load(file))) {
      return; // the user's comments stay
    }
    own.keepIfEdited(name);
    StringWriter text = new StringWriter();
    p.store(text, "the cluster whose data is in the folders beside");
    own.overwrite(name, text.toString().getBytes(StandardCharsets.UTF_8), LabHome::replace);
  }

  private static Properties load(Path file) throws IOException {
    Properties p = new Properties();
    p.load(new StringReader(TextFile.read(file, MAX_BYTES).text()));
    return p;
  }

  /**
   * Gives a home that can hold versions the newest rules, because those of format 3 can lose
   * versions. Formats 1 and 2 stay. A leaderless home gets the newest format of its own.
   */
  public StoredCluster upgraded() {
    int newest = spec.has(TopologyFeature.QUORUMS) ? QuorumRules.FORMAT : NEWEST_FORMAT;
    return format > ObjectKeys.FORMAT && format < newest
        ? new StoredCluster(cluster, spec, nodeList, newest, copies)
        : this;
  }

  public StoredCluster withSpec(ClusterSpec newSpec) {
    return new StoredCluster(cluster, newSpec, nodeList, format, copies);
  }

  /** Replaces the members, and adjusts the specification to them. */
  StoredCluster with(NodeList members) {
    return new StoredCluster(
        cluster,
        spec.resized(members.members().size(), members.zones().size(), copies),
        members,
        format,
        copies);
  }

  StoredCluster withCopies(int number) {
    return new StoredCluster(cluster, spec, nodeList, format, number).with(nodeList);
  }

  /** What the nodes get as the number of copies, and as the minimum for a commit. */
  CopyCounts copyCounts() {
    return CopyCounts.newBuilder().setWanted(copies).setMinimum(spec.minReplicas()).build();
  }

  /** Whether a learner's program is the Raft of this cluster. */
  public boolean hasOwnRaft() {
    return format == OwnRaftSettings.FORMAT;
  }

  /** This new cluster, for a learner's Raft. */
  public StoredCluster forOwnRaft() {
    return new StoredCluster(cluster, spec, nodeList, OwnRaftSettings.FORMAT, copies);
  }

  /** The command that restarts this cluster. The home does not know a learner's program. */
  public String restartLine() {
    return spec.restartLine() + (hasOwnRaft() ? " --rules 'COMMAND'" : "");
  }

  /** Throws a usage error unless this kind of Raft wrote the data. */
  public void requireRaft(boolean own, Path home) {
    if (own != hasOwnRaft()) {
      throw new UsageException(
          home + " holds the data of a cluster " + (own ? "without" : "with") + " your own Raft",
          restartLine() + START_OR_RESET);
    }
  }
}
