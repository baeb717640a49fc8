package sandstore.lab.view;

import static sandstore.wire.NodeId.names;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;
import sandstore.lab.view.ClusterView.Election;
import sandstore.proto.ElectionPicture;
import sandstore.proto.InvariantPicture;
import sandstore.proto.NodePicture;
import sandstore.proto.OperationCounts;
import sandstore.proto.Picture;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;

/**
 * Converts a view to a message and back, without loss. Another process starts its fold from this
 * message, and then needs only the events.
 */
public final class ViewCodec {
  private ViewCodec() {}

  public static Picture of(ClusterView view) {
    Picture.Builder picture =
        Picture.newBuilder()
            .setTopology(view.topology())
            .setAdmin(view.admin())
            .setContents(view.contents().toProto())
            .setSites(view.sites().proto())
            .setLag(view.siteState().lag())
            .addAllCrossed(view.siteState().crossed())
            .addAllFaults(view.faults())
            .addAllNodeFaults(view.nodeFaults())
            .setOrdersVersion(view.faultVersion())
            .setOperations(
                OperationCounts.newBuilder()
                    .setInvoked(view.operations().invoked())
                    .setOk(view.operations().ok())
                    .setFailed(view.operations().failed())
                    .setUnknown(view.operations().unknown())
                    .addAllChain(view.operations().chain())
                    .addAllMeasured(view.operations().measured())
                    .setRetrying(view.operations().retrying()))
            .setNamespaceIndex(view.namespaceIndex())
            .setUpkeep(RepairStateCodec.of(view.repairState()))
            .setGate(HeldMessagesCodec.of(view.heldMessages()));
    view.nodes().values().forEach(node -> picture.addNodes(of(node)));
    view.invariants().forEach((name, watched) -> picture.addInvariants(of(name, watched)));
    view.elections().forEach(election -> picture.addElections(of(election)));
    if (!view.clock().changes().isEmpty()) {
      picture.setClock(view.clock().toProto());
    }
    view.files().ifPresent(picture::setFiles);
    view.chunks().ifPresent(picture::setChunks);
    view.underReplicated().ifPresent(picture::setUnderReplicated);
    return picture.build();
  }

  /**
   * Decodes a view.
   *
   * @param order how many events were folded into it
   */
  public static ClusterView view(Picture picture, long order) {
    SortedMap<NodeId, NodeView> nodes = new TreeMap<>();
    picture.getNodesList().forEach(p -> nodes.put(new NodeId(p.getNode()), view(p)));
    OperationCounts counts = picture.getOperations();
    return new ClusterView(
        order,
        picture.getTopology(),
        Collections.unmodifiableSortedMap(nodes),
        List.copyOf(picture.getFaultsList()),
        List.copyOf(picture.getNodeFaultsList()),
        picture.getOrdersVersion(),
        picture.getElectionsList().stream().map(ViewCodec::election).toList(),
        new ClusterView.Operations(
            counts.getInvoked(),
            counts.getOk(),
            counts.getFailed(),
            counts.getUnknown(),
            counts.getChainList(),
            counts.getMeasuredList(),
            counts.getRetrying()),
        optionalLong(picture.hasFiles(), picture.getFiles()),
        optionalLong(picture.hasChunks(), picture.getChunks()),
        optionalLong(picture.hasUnderReplicated(), picture.getUnderReplicated()),
        picture.getNamespaceIndex(),
        RepairStateCodec.decode(picture.getUpkeep()),
        HeldMessagesCodec.decode(picture.getGate()),
        invariants(picture),
        new SiteState(
            new SiteMap(picture.getSites()),
            picture.getLag(),
            List.copyOf(picture.getCrossedList())),
        StoreContents.NONE.plus(picture.getContents()),
        picture.getAdmin(),
        ClockView.of(picture.getClock()));
  }

  private static InvariantPicture of(String name, ClusterView.InvariantState watched) {
    return InvariantPicture.newBuilder()
        .setInvariant(name)
        .setBrokenAt(watched.brokenAt())
        .setCoverage(watched.coverage())
        .setSentence(watched.sentence())
        .build();
  }

  private static SortedMap<String, ClusterView.InvariantState> invariants(Picture picture) {
    SortedMap<String, ClusterView.InvariantState> all = new TreeMap<>();
    for (InvariantPicture i : picture.getInvariantsList()) {
      all.put(
          i.getInvariant(),
          new ClusterView.InvariantState(i.getBrokenAt(), i.getCoverage(), i.getSentence()));
    }
    return Collections.unmodifiableSortedMap(all);
  }

  private static OptionalLong optionalLong(boolean there, long value) {
    return there ? OptionalLong.of(value) : OptionalLong.empty();
  }

  private static NodePicture of(NodeView node) {
    return NodePicture.newBuilder()
        .setNode(node.id().name())
        .setProcess(node.process().name())
        .setExitCause(node.exitCause())
        .setExitReason(node.exitReason())
        .setWiped(node.wiped())
        .putAllAcknowledged(node.acknowledged())
        .setIncarnation(node.incarnation())
        .setSequence(node.sequence())
        .setLastNanos(node.lastNanos())
        .setKnown(node.known())
        .setHashIndex(node.hashIndex())
        .setState(node.state())
        .build();
  }

  private static NodeView view(NodePicture picture) {
    return new NodeView(
        new NodeId(picture.getNode()),
        NodeView.Process.valueOf(picture.getProcess()),
        picture.getExitCause(),
        picture.getExitReason(),
        picture.getWiped(),
        picture.getIncarnation(),
        picture.getSequence(),
        picture.getLastNanos(),
        picture.getKnown(),
        picture.getHashIndex(),
        TreePMap.from(picture.getAcknowledgedMap()),
        picture.getState());
  }

  private static ElectionPicture of(Election election) {
    ElectionPicture.Builder picture =
        ElectionPicture.newBuilder()
            .setTerm(election.term())
            .addAllCampaigning(names(election.candidates()))
            .setLeader(name(election.leader()))
            .setOutcome(election.outcome())
            .addAllVoters(names(election.voters()));
    for (var e : election.tally().entrySet()) {
      picture.addTallyBuilder().setCandidate(e.getKey().name()).addAllVoters(names(e.getValue()));
    }
    return picture.build();
  }

  private static Election election(ElectionPicture picture) {
    SortedMap<NodeId, List<NodeId>> tally = new TreeMap<>();
    picture
        .getTallyList()
        .forEach(t -> tally.put(new NodeId(t.getCandidate()), ids(t.getVotersList())));
    return new Election(
        picture.getTerm(),
        Collections.unmodifiableSortedMap(tally),
        ids(picture.getCampaigningList()),
        NodeDraft.name(picture.getLeader()),
        picture.getOutcome(),
        ids(picture.getVotersList()));
  }

  private static String name(Optional<NodeId> id) {
    return id.map(NodeId::name).orElse("");
  }

  /** Keeps the order, because voters are listed in the order of their votes. */
  private static List<NodeId> ids(List<String> names) {
    return names.stream().map(NodeId::new).toList();
  }
}
