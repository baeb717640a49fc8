// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import sandstore.proto.Dot;
import sandstore.proto.QuorumAnswer;
import sandstore.proto.ValueVersion;
import sandstore.wire.NodeId;

/** Names actors, versions and vectors for people. The texts contain no control characters. */
public final class VersionText {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private VersionText() {}

  /**
   * The actor of a process: "node2" at first, "node2.3" after its third start, and "node2w1.1" at
   * the first start after its first wipe.
   *
   * @param random is not shown. It separates two starts from copies of one folder
   */
  public static String actor(NodeId node, long generation, long incarnation, long random) {
    return generation == 1 && incarnation == 1
        ? node.name()
        : "%s%s.%s~%s"
            .formatted(
                node,
                generation == 1 ? "" : "w" + (generation - 1),
                incarnation,
                Long.toHexString(random));
  }

  /** Such as {@code node1:3}. */
  public static String dot(Dot dot) {
    String actor = dot.getActor();
    int hidden = actor.indexOf('~');
    return (hidden < 0 ? actor : actor.substring(0, hidden)) + ":" + dot.getCounter();
  }

  /** Such as {@code [node1:3 node2:1]}. */
  public static String vector(List<Dot> dots) {
    return dots.stream().map(VersionText::dot).collect(Collectors.joining(" ", "[", "]"));
  }

  /** A short text in quotes, {@code tombstone}, or the length with the start of the hash. */
  public static String value(ValueVersion version) {
    if (version.getDeleted()) {
      return "tombstone";
    }
    return version.getShown().isEmpty() && version.getLength() > 0
        ? "%s B #%s".formatted(version.getLength(), sha256(version).substring(0, 6))
        : "\"" + version.getShown() + "\"";
  }

  /** The time of day at which its node created it, in UTC: {@code 12:00:03.250}. */
  public static String time(ValueVersion version) {
    return TIME.format(Instant.ofEpochMilli(version.getMillis()));
  }

  /** In hexadecimal. */
  public static String sha256(ValueVersion version) {
    return HexFormat.of().formatHex(version.getSha256().toByteArray());
  }

  /** Such as {@code "book" (node1:3)}. */
  public static String version(ValueVersion version) {
    return value(version) + " (" + dot(version.getDot()) + ")";
  }

  /** The first three siblings and the number of the others, or {@code nothing}. */
  public static String versions(List<ValueVersion> versions) {
    return versions(versions, 0);
  }

  /** The same for the versions with which a node has answered a read. */
  public static String versions(QuorumAnswer answer) {
    return versions(answer.getVersions().getVersionsList(), answer.getOmitted());
  }

  private static String versions(List<ValueVersion> versions, int omitted) {
    int more = versions.size() + omitted - 3;
    return versions.isEmpty()
        ? "nothing"
        : versions.stream().limit(3).map(VersionText::version).collect(Collectors.joining(" and "))
            + (more > 0 ? " and " + more + " more" : "");
  }
}
