// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.health.QuorumState;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SiteLink;
import sandstore.lab.view.SiteText;
import sandstore.proto.Consistency;
import sandstore.proto.ExposedFile;
import sandstore.proto.ExposedRequest;
import sandstore.proto.ExposedResponse;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.text.English;

/** Says where the nodes are, how far a site lags, and which files a dead site has taken with it. */
public final class SiteReport {
  /** How many files a reply names that has other things to say. */
  public static final int FEW_FILES = 5;

  private SiteReport() {}

  /** The sites with their nodes, and the links. */
  public static List<String> layout(ClusterView view) {
    SiteMap sites = view.sites();
    List<String> text = new ArrayList<>();
    sites
        .names()
        .forEach(site ->
            text.add(
                TextTable.row(
                    "  %-15s  %s",
                    SiteText.title(sites, site),
                    NodeText.joined(
                        sites.processesIn(site).stream()
                            .sorted(Comparator.comparing(process -> !process.isNode()))
                            .toList()))));
    SiteLink.of(view).forEach(link -> text.add("  " + link.describe()));

    return text;
  }

  /**
   * Asks the leader which files lag, and which the lab's client cannot read. Without a leader, it
   * asks the node that has applied most. Empty if none answers.
   */
  public static Optional<ExposedResponse> ask(
      Cluster cluster, String path, Consistency consistency) {
    ClusterView view = cluster.view();
    var request =
        ExposedRequest.newBuilder()
            .setPath(path)
            .setConsistency(consistency)
            .addAllAlive(
                NodeId.names(
                    view.nodeIds(node ->
                        view.abilities(node.id()).servesChunks()
                            && view.connected(NodeId.CLIENT, node.id()))));
    try {
      return view.leader()
          .or(() -> view.running().stream().max(Comparator.comparingLong(NodeView::appliedIndex)))
          .map(node -> cluster.calls().files(node.id()).exposed(request.build()));
    } catch (StatusRuntimeException e) {
      return consistency == Consistency.STALE
          ? Optional.empty()
          : ask(cluster, path, Consistency.STALE);
    }
  }

  /** The unavailable files, those with a safe version first; no line if there are none. */
  public static List<String> unavailable(ExposedResponse answer, int limit) {
    if (answer.getUnavailableFiles() == 0) {
      return List.of();
    }
    List<String> text = new ArrayList<>();
    text.add(
        Style.BAD.of(
            English.count(answer.getUnavailableFiles(), "file is", "files are") + " unavailable:"));
    answer.getFilesList().stream()
        .filter(ExposedFile::getUnavailable)
        .sorted(Comparator.comparing(file -> file.getSafeVersion() == 0))
        .limit(limit)
        .forEach(file ->
            text.add(
                "  "
                    + Style.sanitize(file.getPath())
                    + (file.getSafeVersion() == 0
                        ? ": no readable version to restore"
                        : ": version %s is readable (restore %s --safe)"
                            .formatted(file.getSafeVersion(), RemoteFiles.typed(file.getPath())))));
    long more = answer.getUnavailableFiles() - (text.size() - 1);
    if (more > 0) {
      text.add(
          "  and "
              + more
              + " more"
              + (limit == FEW_FILES ? " (sites)" : "; name a folder to see its files"));
    }
    return text;
  }

  /**
   * If one of these nodes was the last running one of its site, names the files that are
   * unavailable now.
   */
  public static void afterLoss(CommandContext context, Collection<NodeId> stopped)
      throws InterruptedException {
    ClusterView view = context.view();
    SiteMap sites = view.sites();
    List<String> dead =
        sites.dataSites().stream()
            .filter(site ->
                !Collections.disjoint(sites.nodesIn(site), stopped)
                    && Collections.disjoint(sites.nodesIn(site), view.nodeIds(NodeView::alive)))
            .toList();
    if (dead.isEmpty() || view.running().isEmpty()) {
      return;
    }
    // Only a new leader knows whether the last entries were committed.
    boolean leads =
        QuorumState.of(view).hasMajority()
            && !context.spec().manual()
            && view.clock().isNormal()
            && context.await(
                now -> now.leader().isPresent(),
                context.spec().timing().electionTimeout().multipliedBy(4));
    Optional<ExposedResponse> answer =
        ask(context.cluster(), "/", leads ? Consistency.LINEARIZABLE : Consistency.STALE);
    String down = String.join(" and ", dead) + (dead.size() == 1 ? " is" : " are") + " down";
    boolean whole =
        answer
            .filter(found -> found.getUnavailableFiles() == 0 && !found.getStamp().getStale())
            .isPresent();
    context.note(
        down
            + (whole
                ? "; the other sites have every file"
                : QuorumState.of(view).hasMajority()
                    ? ""
                    : ", and no majority is left; run \"why\""));
    answer.ifPresent(found -> unavailable(found, FEW_FILES).forEach(context::note));
  }
}
