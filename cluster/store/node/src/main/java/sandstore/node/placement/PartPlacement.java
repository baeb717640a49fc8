// SPDX-License-Identifier: Apache-2.0
package sandstore.node.placement;

import com.google.common.base.Suppliers;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import sandstore.proto.NodeChoice;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;
import sandstore.proto.PlacementQuestion;
import sandstore.wire.NodeId;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.part.PartKind;

/**
 * Asks a learner's part while one is in use, and otherwise the built-in policy. The part sees only
 * the nodes that may take a copy. It does not change what the cluster promises: if the built-in
 * policy uses zones, repair still spreads a chunk over them.
 */
public final class PartPlacement implements PlacementPolicy {
  private static final int MAX_UPLOADS = 64;
  private static final int MAX_PLANNED = 1024;

  private final PlacementPolicy builtIn;
  private final PartAdvisor parts;
  private final ToLongFunction<NodeId> committedChunks;

  /**
   * The choices for the last uploads. Without them, all chunks of a file would see the same loads.
   */
  private final Supplier<LoadingCache<String, Map<Integer, List<NodeId>>>> planned =
      Suppliers.memoize(() ->
          CacheBuilder.newBuilder()
              .maximumSize(MAX_UPLOADS)
              .build(CacheLoader.from(() -> new ConcurrentHashMap<>())));

  /** Creates it. {@code committedChunks} counts the chunks of files on a node. */
  public PartPlacement(
      PlacementPolicy builtIn, PartAdvisor parts, ToLongFunction<NodeId> committedChunks) {
    this.builtIn = builtIn;
    this.parts = parts;
    this.committedChunks = committedChunks;
  }

  @Override
  public String name() {
    return builtIn.name();
  }

  @Override
  public String description() {
    return builtIn.description();
  }

  @Override
  public boolean usesZones() {
    return builtIn.usesZones();
  }

  @Override
  public boolean mayBlock() {
    return parts.decides(PartKind.PLACEMENT);
  }

  @Override
  public Placement choose(PlacementRequest request) {
    if (!mayBlock()) {
      return builtIn.choose(request);
    }
    RankedChoice usual = new RankedChoice(request);
    List<PlacementCandidate> preferred =
        usual.left().stream().filter(node -> request.penalty(node) == 0).toList();
    List<PlacementCandidate> offered =
        preferred.size() >= request.missing() ? preferred : usual.left();
    if (!usual.isOpen()) {
      return builtIn.choose(request);
    }
    Map<Integer, List<NodeId>> ofUpload =
        request.kept().isEmpty() ? planned.get().getUnchecked(request.upload()) : new HashMap<>();
    ofUpload
        .keySet()
        .removeIf(index -> index >= request.index() || index < request.index() - MAX_PLANNED);
    Optional<Placement> chosen =
        parts
            .ask(question(request, offered, ofUpload))
            .map(answer -> placement(answer, request, usual, offered));
    chosen.ifPresent(placement -> ofUpload.put(request.index(), placement.nodes()));
    return chosen.orElseGet(() -> builtIn.choose(request));
  }

  private PartQuestion question(
      PlacementRequest request,
      List<PlacementCandidate> offered,
      Map<Integer, List<NodeId>> ofUpload) {
    Multiset<NodeId> uncommitted = HashMultiset.create(Iterables.concat(ofUpload.values()));
    var question =
        PlacementQuestion.newBuilder()
            .setChunk(request.upload() + "-" + request.index())
            .setCopies(Math.min(request.missing(), offered.size()))
            .addAllHolders(NodeId.names(request.kept()));
    offered.stream()
        .sorted(Comparator.comparing(PlacementCandidate::node))
        .forEach(member ->
            question
                .addNodesBuilder()
                .setName(member.node().name())
                .setZone(member.zone())
                .setChunks(
                    committedChunks.applyAsLong(member.node()) + uncommitted.count(member.node())));
    return PartQuestion.newBuilder().setPlacement(question).build();
  }

  private static Placement placement(
      PartAnswer answer,
      PlacementRequest request,
      RankedChoice usual,
      List<PlacementCandidate> offered) {
    List<NodeId> nodes = answer.getNodesList().stream().map(NodeId::new).toList();
    Map<NodeId, NodeChoice.Reason> reasons = new HashMap<>(usual.result().reasons());
    for (PlacementCandidate member : usual.left()) {
      var lastChoice =
          request.avoid().contains(member.node())
              ? NodeChoice.Reason.AVOIDED
              : NodeChoice.Reason.LOW_SPACE;
      reasons.put(
          member.node(),
          nodes.contains(member.node())
              ? NodeChoice.Reason.CHOSEN
              : offered.contains(member) ? NodeChoice.Reason.PART : lastChoice);
    }
    return new Placement(nodes, reasons, answer.getClaim());
  }
}
