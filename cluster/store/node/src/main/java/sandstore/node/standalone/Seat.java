// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sandstore.node.disk.SystemDisk;
import sandstore.node.raft.RaftJournal;
import sandstore.proto.KnownMember;
import sandstore.wire.NodeId;
import sandstore.wire.settings.ElectionMode;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.settings.TopologyKind;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.KeyValueFile;

/**
 * The place of one folder in the cluster, in its file {@code member}. A folder without that file is
 * empty, and has no vote.
 *
 * @param generation from 1
 * @param founder whether {@code init} has put it into the first configuration
 * @param zones the members at that time or at its admission, with their zones
 * @param format the format that the cluster uses, as far as this node knows
 * @param started whether the node has run on this folder
 * @param joining whether it must still ask for the log or for a vote
 */
record Seat(
    long generation,
    boolean founder,
    SortedMap<NodeId, String> zones,
    int format,
    boolean started,
    boolean joining) {
  private static final String FILE = "member";

  /** A seat on which no node has run yet. */
  static Seat fresh(long generation, boolean founder, Collection<KnownMember> members, int format) {
    SortedMap<NodeId, String> zones = new TreeMap<>();
    members.forEach(
        member -> zones.put(new NodeId(member.getAddress().getNode()), member.getZone()));
    return new Seat(generation, founder, zones, format, false, !founder);
  }

  /**
   * Reads the seat of a data folder; empty if the folder has no data.
   *
   * @throws IOException if the folder has lost a part of its data, or has a newer format
   */
  static Optional<Seat> read(Path data, int newestFormat) throws IOException {
    boolean hasLog = Files.exists(data.resolve(RaftJournal.FOLDER));
    if (!Files.exists(data.resolve(FILE))) {
      if (hasLog
          || Files.exists(data.resolve("identity"))
          || Files.exists(data.resolve("chunks"))) {
        throw incomplete(data, FILE);
      }
      return Optional.empty();
    }
    KeyValueFile values = new KeyValueFile(data.resolve(FILE));
    int format = values.number("format", 0, 1, Integer.MAX_VALUE);
    if (format > newestFormat) {
      throw new IOException(
          data + " has format " + format + ", which this version does not know; run a newer one");
    }
    SortedMap<NodeId, String> zones = new TreeMap<>();
    values.keys().stream()
        .map(NodeId::new)
        .filter(NodeId::isNode)
        .forEach(node -> zones.put(node, values.text(node.name(), "")));
    Seat seat =
        new Seat(
            values.number("generation", 0, 1, Integer.MAX_VALUE),
            flag(values, "founder"),
            zones,
            format,
            flag(values, "started"),
            flag(values, "joining"));
    if (seat.started && !hasLog) {
      throw incomplete(data, RaftJournal.FOLDER);
    }
    return Optional.of(seat);
  }

  private static boolean flag(KeyValueFile values, String key) throws IOException {
    return Boolean.parseBoolean(values.text(key, "", "true|false", "true"));
  }

  private static IOException incomplete(Path data, String missing) {
    return new IOException(
        data
            + " has lost "
            + missing
            + ", and may have forgotten a vote; move the folder away, and the node joins as a new member");
  }

  /** Replaces the file atomically and durably. */
  void write(Path data) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append("generation = ").append(generation).append("\nfounder = ").append(founder);
    text.append("\nformat = ").append(format).append("\nstarted = ").append(started);
    text.append("\njoining = ").append(joining).append('\n');
    zones.forEach((node, zone) -> text.append(node).append(" = ").append(zone).append('\n'));
    new SystemDisk()
        .writeAtomically(data.resolve(FILE), text.toString().getBytes(StandardCharsets.UTF_8));
  }

  Seat asStarted() {
    return new Seat(generation, founder, zones, format, true, joining);
  }

  Seat asJoined() {
    return new Seat(generation, founder, zones, format, started, false);
  }

  Seat withFormat(int newer) {
    return new Seat(generation, founder, zones, newer, started, joining);
  }

  /** The settings with which the node starts. */
  NodeSettings settings(ClusterFile file, ClusterFile.Entry self, Path data) {
    ClusterFile.Settings common = file.settings();
    return new NodeSettings(
        file.cluster(),
        self.id(),
        TopologyKind.RAFT.toString(),
        List.copyOf(zones.keySet()),
        List.copyOf(zones.values()),
        common.replicas(),
        Math.min(2, common.replicas()),
        common.placement(),
        common.chunkSize(),
        common.timing(),
        data,
        file.tokenFile(),
        self.address().getPort(),
        !started && !Files.exists(data.resolve("identity")),
        generation,
        founder,
        file.listenAddress(self),
        ElectionMode.AUTOMATIC);
  }
}
