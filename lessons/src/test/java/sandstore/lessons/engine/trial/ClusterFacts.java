// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import com.google.common.hash.HashCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.FaultState;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StoreNames;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.ChunkRef;
import sandstore.proto.Consistency;
import sandstore.proto.Event;
import sandstore.proto.FaultSet;
import sandstore.proto.FileInfo;
import sandstore.proto.InspectKeyRequest;
import sandstore.proto.ListRequest;
import sandstore.proto.ListResponse;
import sandstore.proto.ManifestRequest;
import sandstore.proto.RoleChanged;
import sandstore.proto.ValueVersion;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PackedChunkList;
import sandstore.wire.settings.TopologyFeature;

/**
 * The facts that each arrival at a task must share: members, faults, files and attempted writes.
 * Most lessons let any node lead, so a faulty node is named by its role. Reading the facts changes
 * nothing, and no fault prevents it.
 */
final class ClusterFacts {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Pattern NODE = Pattern.compile("node\\d+");
  private static final Set<String> READS =
      Set.of("get", "getRange", "getVersion", "list", "manifest", "stat");

  private final Cluster cluster;
  private final ClusterView view;
  private final List<Event> events;

  private ClusterFacts(Lab lab, Cluster cluster) {
    cluster.settle();
    this.cluster = cluster;
    view = cluster.view();
    events = lab.timeline().orElseThrow().available().map(LabEvent::event).toList();
  }

  /** One line for each fact, sorted; none without a cluster. */
  static List<String> of(Lab lab) {
    return lab.cluster().stream()
        .map(cluster -> new ClusterFacts(lab, cluster))
        .flatMap(facts -> Stream.of(facts.members(), facts.faults(), facts.data(), facts.writes()))
        .flatMap(Collection::stream)
        .sorted()
        .toList();
  }

  private List<String> members() {
    return view.nodes().values().stream()
        .map(node ->
            "%s %s, process %s%s"
                .formatted(
                    view.topology(),
                    view.voters().contains(node.id()) ? "voter" : "member without a vote",
                    node.process(),
                    node.alive() ? "" : ": " + roleWhenStopped(node.id().name())))
        .toList();
  }

  private List<String> faults() {
    FaultState faults = FaultState.of(view);
    return Stream.of(faults.links(), faults.nodeRules(), faults.holds())
        .flatMap(Collection::stream)
        .map(this::withRoles)
        .toList();
  }

  private String withRoles(Object rule) {
    Predicate<Event> sets =
        event -> {
          FaultSet set = event.getFaultSet();
          return List.of(set.getRule(), set.getNodeRule(), set.getHoldRule()).contains(rule);
        };
    return NODE.matcher(rule.toString().replace('\n', ' '))
        .replaceAll(name -> role(name.group(), sets));
  }

  private String roleWhenStopped(String node) {
    return role(
        node,
        event ->
            event.getNodeExited().getNode().equals(node)
                || event.getNodePaused().getNode().equals(node));
  }

  /** The role at the last such fault. The present role depends on how far an election has come. */
  private String role(String node, Predicate<Event> fault) {
    String role = "unknown role";
    String leader = "";
    long term = 0;
    for (Event event : events) {
      RoleChanged change = event.getRoleChanged();
      if (ClusterView.leads(change.getRole()) && change.getTerm() >= term) {
        leader = event.getNode();
        term = change.getTerm();
      } else if (fault.test(event)) {
        role = leader.equals(node) ? "leader" : "follower";
      }
    }
    return role;
  }

  private List<String> data() {
    return view.has(TopologyFeature.QUORUMS) ? replicas() : files();
  }

  /**
   * Without a leader, no node has the truth. So this lists each running node's copy of each key.
   */
  private List<String> replicas() {
    return events.stream()
        .filter(Event::hasVersionsStored)
        .map(event -> event.getVersionsStored().getState().getKey())
        .distinct()
        .filter(key -> !isOfLoad(key))
        .flatMap(key -> view.running().stream().flatMap(node -> replicasOn(node.id(), key)))
        .toList();
  }

  private Stream<String> replicasOn(NodeId node, String key) {
    var request = InspectKeyRequest.newBuilder().setKey(key).build();
    return cluster.calls().inspect(node).inspectKey(request).getStatesList().stream()
        .filter(state -> state.getVersionsCount() > 0)
        .map(state ->
            "%s of %s: %s"
                .formatted(
                    state.getHintFor().isEmpty() ? "replica" : "hint",
                    key,
                    state.getVersionsList().stream().map(ClusterFacts::value).sorted().toList()));
  }

  private static String value(ValueVersion version) {
    return version.getDeleted()
        ? "tombstone"
        : "SHA-256 " + HashCode.fromBytes(version.getSha256().toByteArray());
  }

  /** The files of the running node that has applied the most entries. */
  private List<String> files() {
    List<String> files = new ArrayList<>();
    view.running().stream()
        .max(Comparator.comparingLong(NodeView::term).thenComparingLong(this::appliedIndex))
        .ifPresent(node -> addFiles(node.id(), "/", files));
    return files;
  }

  /** The view may lag: a leader answers a write before it reports the applied entry. */
  private long appliedIndex(NodeView node) {
    return list(node.id(), "/").getStamp().getAppliedIndex();
  }

  private ListResponse list(NodeId node, String folder) {
    var request = ListRequest.newBuilder().setPath(folder).setConsistency(Consistency.STALE);
    return cluster.calls().metadata(node, TIMEOUT).list(request.build());
  }

  private void addFiles(NodeId node, String folder, List<String> files) {
    for (FileInfo entry : list(node, folder).getEntriesList()) {
      if (isOfLoad(entry.getPath())) {
        continue;
      }
      if (entry.getFolder()) {
        files.add("folder " + entry.getPath());
        addFiles(node, entry.getPath(), files);
      } else {
        files.add(
            "file %s, version %s, %s bytes, %s"
                .formatted(
                    entry.getPath(), entry.getVersion(), entry.getLength(), content(node, entry)));
      }
    }
  }

  /** A read would repair damaged copies. A file has no hash after an append. */
  private String content(NodeId node, FileInfo file) {
    if (!file.getSha256().isEmpty()) {
      return "SHA-256 " + HashCode.fromBytes(file.getSha256().toByteArray());
    }
    var request =
        ManifestRequest.newBuilder()
            .setPath(file.getPath())
            .setConsistency(Consistency.STALE)
            .setAllForms(true);
    var manifest = cluster.calls().files(node).manifest(request.build()).getManifest();
    return "CRC-32C "
        + PackedChunkList.plainOrPacked(
                manifest.getChunksList(),
                manifest.getPacked(),
                file.getChunkSize(),
                file.getLength())
            .stream()
            .map(ChunkRef::getCrc32C)
            .toList();
  }

  /** A write that has not committed may still be in a log. */
  private List<String> writes() {
    Stream<String> attempts =
        events.stream()
            .filter(Event::hasOperationInvoked)
            .map(Event::getOperationInvoked)
            .filter(call -> !READS.contains(call.getKind()) && !isOfLoad(call.getPath()))
            .map(call -> "attempted " + call.getKind() + " " + call.getPath());
    Stream<String> entries =
        events.stream()
            .flatMap(event -> event.getEntriesAppended().getSummariesList().stream())
            .filter(entry -> entry.getPathsCount() > 0 && !isOfLoad(entry.getPaths(0)))
            .map(entry -> "logged " + entry.getKind() + " " + entry.getPathsList());
    return Stream.concat(attempts, entries).distinct().toList();
  }

  /** The folder of {@code bench} has a random name, and the load of {@code users} never ends. */
  private boolean isOfLoad(String path) {
    return path.matches("/(users|bench-\\p{XDigit}+)(/.*)?")
        || StoreNames.of(cluster).isClaimed(path);
  }
}
