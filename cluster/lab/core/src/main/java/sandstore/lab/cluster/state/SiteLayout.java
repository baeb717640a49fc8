// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.state;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Sites;
import sandstore.wire.NodeId;

/**
 * The sites of a cluster, as the home stores them.
 *
 * @param sizes the nodes of each site at the first start; empty without sites
 * @param settings its {@code site_of} has only the clients, because the list of members has the
 *     nodes
 */
public record SiteLayout(List<Integer> sizes, Sites settings) {
  public static final SiteLayout NONE = new SiteLayout(List.of(), Sites.getDefaultInstance());

  /** The ends of links that are in a site, and that the user can move. */
  public static final List<NodeId> CLIENTS = List.of(NodeId.CLIENT, NodeId.S3);

  private static final int DEFAULT_RTT_MILLIS = 30;

  /**
   * Throws a {@link UsageException} if the settings name a wrong site, or do not have a distance
   * for each pair.
   */
  public SiteLayout {
    if (!sizes.isEmpty()) {
      check(settings);
    }
  }

  /**
   * A layout with the default distances. The first data site is the home, and has the clients.
   *
   * @param sizes as typed: {@code 2+2+1}
   * @param witness a site, or empty
   */
  public static SiteLayout of(String sizes, String witness) {
    if (!sizes.matches(" *[1-9][0-9]?( *[+,] *[1-9][0-9]?){1,4} *")) {
      throw new UsageException(
          "--sites needs the number of nodes in each of 2 to 5 sites, not \""
              + Style.sanitize(sizes)
              + "\"",
          "up raft --sites 2+2+1");
    }
    List<Integer> numbers = numbers(sizes);
    int count = numbers.size();
    String home = witness.equals("site1") ? "site2" : "site1";
    Sites.Builder settings =
        Sites.newBuilder()
            .setWitness(witness)
            .setHome(home)
            .addAllRttMillis(Collections.nCopies(count * (count - 1) / 2, DEFAULT_RTT_MILLIS));
    IntStream.rangeClosed(1, count).forEach(number -> settings.addNames("site" + number));
    CLIENTS.forEach(client -> settings.putSiteOf(client.name(), home));
    return new SiteLayout(numbers, settings.build());
  }

  private static List<Integer> numbers(String text) {
    return Splitter.onPattern("[+,]")
        .trimResults()
        .splitToStream(text)
        .map(Integer::valueOf)
        .toList();
  }

  private static void check(Sites sites) {
    int count = sites.getNamesCount();
    int pairs = count * (count - 1) / 2;
    if (!sites.getWitness().isEmpty()) {
      requireSite(sites, sites.getWitness());
    }
    requireSite(sites, sites.getHome());
    sites.getSiteOfMap().values().forEach(site -> requireSite(sites, site));
    if (count == 2 && !sites.getWitness().isEmpty()) {
      throw new UsageException(
          "a witness needs two other sites for the chunks",
          "up raft --sites 2+2+1 --witness site3");
    }
    if (sites.getHome().equals(sites.getWitness())) {
      throw new UsageException(sites.getHome() + " is the witness, and cannot be the home");
    }
    if (sites.getRttMillisCount() != pairs || Collections.min(sites.getRttMillisList()) < 1) {
      throw new UsageException(
          "--rtt takes one time of at least 1ms"
              + (pairs == 1 ? "" : ", or one for each of the " + pairs + " pairs of sites"),
          "--rtt 30ms");
    }
  }

  public static void requireSite(Sites sites, String name) {
    if (!sites.getNamesList().contains(name)) {
      throw new UsageException(
          "there is no site named " + Style.sanitize(name),
          "sites are " + String.join(", ", sites.getNamesList()));
    }
  }

  /** Whether the cluster has no sites. */
  public boolean isEmpty() {
    return sizes.isEmpty();
  }

  /** The site of each first node. The sites take turns, so that the voters spread. */
  public List<String> firstSites() {
    List<String> sites = new ArrayList<>();
    for (int turn = 0; turn < Collections.max(sizes); turn++) {
      for (int site = 0; site < sizes.size(); site++) {
        if (turn < sizes.get(site)) {
          sites.add(settings.getNames(site));
        }
      }
    }
    return sites;
  }

  /** The options of {@code up} that a later start cannot change. */
  public String options() {
    return isEmpty()
        ? ""
        : "--sites "
            + Joiner.on('+').join(sizes)
            + (settings.getWitness().isEmpty() ? "" : " --witness " + settings.getWitness());
  }

  /** The same sites with other distances, home or clients. */
  public SiteLayout with(Sites.Builder changed) {
    return new SiteLayout(sizes, changed.build());
  }

  /** What the nodes and clients get. */
  Sites published(Map<NodeId, String> members) {
    if (isEmpty()) {
      return settings;
    }
    Sites.Builder sites = settings.toBuilder();
    members.forEach((node, site) -> sites.putSiteOf(node.name(), site));
    return sites.build();
  }

  void write(Properties p) {
    if (isEmpty()) {
      return;
    }
    p.setProperty("sites", Joiner.on('+').join(sizes));
    p.setProperty("sites.witness", settings.getWitness());
    p.setProperty("sites.home", settings.getHome());
    p.setProperty("sites.rttMillis", Joiner.on(',').join(settings.getRttMillisList()));
    p.setProperty("sites.bytesPerSecond", Long.toString(settings.getBytesPerSecond()));
    settings.getSiteOfMap().forEach((client, site) -> p.setProperty("sites." + client, site));
  }

  static SiteLayout read(Properties p) {
    if (!p.containsKey("sites")) {
      return NONE;
    }
    SiteLayout layout = of(p.getProperty("sites", ""), p.getProperty("sites.witness", ""));
    Sites.Builder settings =
        layout.settings.toBuilder()
            .setHome(p.getProperty("sites.home", ""))
            .setBytesPerSecond(Long.parseUnsignedLong(p.getProperty("sites.bytesPerSecond", "")))
            .clearRttMillis()
            .addAllRttMillis(numbers(p.getProperty("sites.rttMillis", "")));
    CLIENTS.forEach(
        client -> settings.putSiteOf(client.name(), p.getProperty("sites." + client, "")));
    return layout.with(settings);
  }
}
