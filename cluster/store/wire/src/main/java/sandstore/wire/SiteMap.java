// SPDX-License-Identifier: Apache-2.0
package sandstore.wire;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import sandstore.proto.Places;
import sandstore.proto.Sites;

/**
 * Says where each process is, and how far two are apart. Without sites, all are in the site "".
 * Immutable.
 */
public record SiteMap(Sites proto) {
  public static final SiteMap NONE = new SiteMap(Sites.getDefaultInstance());

  /** Whether the cluster has no sites. */
  public boolean isEmpty() {
    return proto.getNamesCount() == 0;
  }

  /** {@code site1}, {@code site2}, .. */
  public List<String> names() {
    return proto.getNamesList();
  }

  /** The site of a node or a client; empty if it has none. */
  public String siteOf(NodeId process) {
    return isEmpty() ? "" : proto.getSiteOfOrDefault(process.name(), "");
  }

  /** The nodes and clients in a site, sorted. */
  public List<NodeId> processesIn(String site) {
    return proto.getSiteOfMap().keySet().stream()
        .map(NodeId::new)
        .filter(process -> siteOf(process).equals(site))
        .sorted()
        .toList();
  }

  /** The nodes in a site, sorted. */
  public List<NodeId> nodesIn(String site) {
    return processesIn(site).stream().filter(NodeId::isNode).toList();
  }

  /** The sites that have nodes, without the witness. */
  public List<String> dataSites() {
    return names().stream()
        .filter(site -> !site.equals(proto.getWitness()) && !nodesIn(site).isEmpty())
        .toList();
  }

  /** False for a node of the witness, and for a new node whose site is not known yet. */
  public boolean storesChunks(NodeId node) {
    return isEmpty() || !(siteOf(node).isEmpty() || siteOf(node).equals(proto.getWitness()));
  }

  /** Whether both are in sites, and in different ones. */
  public boolean areApart(NodeId one, NodeId other) {
    return rttMillis(one, other) > 0;
  }

  /** The round trip between two processes; 0 within a site. */
  public int rttMillis(NodeId one, NodeId other) {
    return isEmpty() ? 0 : rttMillis(siteOf(one), siteOf(other));
  }

  /** The round trip between two sites; 0 if they are the same, or one is not known. */
  public int rttMillis(String one, String other) {
    int low = Math.min(names().indexOf(one), names().indexOf(other));
    int high = Math.max(names().indexOf(one), names().indexOf(other));
    int pair = low * (2 * names().size() - low - 1) / 2 + high - low - 1;
    return low < 0 || low == high || pair >= proto.getRttMillisCount()
        ? 0
        : proto.getRttMillis(pair);
  }

  /** The time of one message. The two directions add up to the round trip. */
  int delayMillis(Link link) {
    int rtt = rttMillis(link.from(), link.to());
    return rtt == 0 ? 0 : (rtt + (link.from().compareTo(link.to()) < 0 ? 1 : 0)) / 2;
  }

  /** The longest round trip; 0 without sites. */
  public int longestRttMillis() {
    return isEmpty() ? 0 : Collections.max(proto.getRttMillisList());
  }

  /** Sorts nodes by their distance from a process. */
  public Comparator<NodeId> nearestTo(NodeId process) {
    return Comparator.comparingInt(node -> rttMillis(process, node));
  }

  /** The nodes of each site. */
  public SiteGroups groups() {
    return isEmpty()
        ? SiteGroups.NONE
        : new SiteGroups(
            names().stream()
                .map(site ->
                    Places.newBuilder()
                        .addAllNodes(nodesIn(site).stream().map(NodeId::number).toList())
                        .build())
                .toList());
  }
}
