// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import sandstore.node.metadata.Namespace;
import sandstore.node.placement.ClusterCopies;
import sandstore.node.placement.Placement;
import sandstore.node.placement.PlacementCandidate;
import sandstore.node.placement.PlacementGroup;
import sandstore.node.placement.PlacementPolicy;
import sandstore.node.placement.PlacementRequest;
import sandstore.node.placement.SitePlacement;
import sandstore.proto.Failure;
import sandstore.proto.Member;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeAbility;
import sandstore.wire.member.NodeCondition;
import sandstore.wire.member.WriteRule;

/**
 * Chooses how the chunks of an upload are stored, and on which nodes. It creates no state.
 *
 * @param chunkSize in bytes, for a file without a policy
 * @param slowWriters the nodes that make clients wait
 */
public record UploadPlanner(
    int chunkSize,
    ClusterCopies copies,
    NamespaceAccess access,
    Supplier<List<Member>> members,
    Supplier<? extends Collection<NodeId>> slowWriters,
    PlacementPolicy placement) {
  private static final int MAX_PLAN = 256;

  PlanUploadResponse plan(PlanUploadRequest request, Namespace namespace, NodeId caller) {
    if (!ChunkKey.isUploadId(request.getUpload())) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "an upload id is 16 hexadecimal digits");
    }

    StoragePolicy policy = policy(request, namespace);
    Redundancy redundancy = policy.redundancy();
    int wanted = redundancy.nodes(copies.wanted());
    SiteMap sites = access.sites().get();
    boolean async = !sites.isEmpty() && isAsync(request, namespace, redundancy);
    List<Member> known = members.get();
    Map<NodeId, NodeAbilities> abilities = abilities(known, namespace);
    WriteRule rule = new WriteRule(copies.wanted(), copies.minimum(), sites);
    Optional<String> objection = rule.objection(abilities, redundancy, async);
    if (objection.isPresent()) {
      throw refusal(
          objection.get(),
          rule.objection(abilities, Redundancy.DEFAULT, true).isEmpty() && !sites.isEmpty());
    }
    List<PlacementCandidate> candidates = candidates(known, abilities);
    int minReplicas = rule.needed(redundancy, abilities);
    Set<NodeId> slow = Set.copyOf(slowWriters.get());
    Set<NodeId> avoid = new HashSet<>(slow);
    Function<NodeId, String> whyUnfit =
        node ->
            Objects.requireNonNull(abilities.get(node))
                .withIf(slow.contains(node), NodeCondition.SLOW)
                .conditions()
                .stream()
                .filter(condition ->
                    condition == NodeCondition.SLOW || !condition.allows(NodeAbility.ACCEPT_CHUNKS))
                .findFirst()
                .map(NodeCondition::label)
                .orElse("");
    List<PlacementCandidate> fast =
        candidates.stream().map(c -> c.excludedIf(avoid.contains(c.node()))).toList();
    if (sites.isEmpty() && alive(fast) >= minReplicas) {
      candidates = fast; // one replica less is better than a slow write
    }
    request.getAvoidList().forEach(n -> avoid.add(new NodeId(n)));
    PlanUploadResponse.Builder plan =
        PlanUploadResponse.newBuilder()
            .setChunkSize(policy.chunkSize() == 0 ? chunkSize : policy.chunkSize())
            .setReplicas(wanted)
            .setMinReplicas(minReplicas)
            .setMinMayFall(minReplicas > rule.needed(redundancy));
    long needed =
        request.hasBytes() ? (request.getBytes() - 1) / plan.getChunkSize() + 1 : MAX_PLAN;
    long count = Longs.constrainToRange(Math.min(request.getCount(), needed), 1, MAX_PLAN);
    for (int i = 0; i < count; i++) {
      int index = request.getFirstChunk() + i;
      if (!sites.isEmpty()) {
        new SiteChains(near(caller, sites), async, candidates, avoid, whyUnfit)
            .addTo(plan, redundancy, request.getUpload(), index);
        continue;
      }
      PlacementGroup group = PlacementGroup.of(request.getUpload(), index);
      PlacementRequest wish =
          redundancy.isCoded()
              ? group.request(wanted, List.of(), candidates, avoid)
              : PlacementRequest.ofNew(request.getUpload(), index, wanted, candidates, avoid);
      Placement decided = placement.choose(wish);
      List<NodeId> chosen = decided.nodes();
      plan.addChainsBuilder()
          .addAllNodes(
              NodeId.names(
                  redundancy.isCoded() ? group.byFragment(chosen, this::zoneOf, avoid) : chosen))
          .addAllChoices(decided.choices(wish, whyUnfit));
    }
    return (policy.isDefault() ? plan : plan.setPolicy(policy.toProto())).build();
  }

  private String zoneOf(NodeId node) {
    return members.get().stream()
        .filter(member -> member.getNode().equals(node.name()))
        .map(Member::getZone)
        .findFirst()
        .orElse("");
  }

  private static SitePlacement near(NodeId caller, SiteMap sites) {
    String site = sites.siteOf(caller);
    return new SitePlacement(sites, site.isEmpty() ? sites.proto().getHome() : site);
  }

  /** The folder decides. A client can only ask for more, as a conversion does. */
  private static boolean isAsync(
      PlanUploadRequest request, Namespace namespace, Redundancy redundancy) {
    boolean declined = request.getPolicy().hasAsync() && !request.getPolicy().getAsync();
    return !declined && !redundancy.isCoded() && namespace.isAsync(request.getPath());
  }

  private StoragePolicy policy(PlanUploadRequest request, Namespace namespace) {
    if (!request.hasPolicy()) {
      return StoragePolicy.DEFAULT;
    }
    StoragePolicy policy =
        namespace
            .policy(request.getPath())
            .withoutVersions()
            .with(request.getPolicy())
            .withoutVersions();
    if (!policy.isDefault()) {
      access.requirePolicyFormat();
      access.requireSupported(policy.redundancy());
    }
    return policy;
  }

  private static DefiniteFailure refusal(String objection, boolean asyncWorks) {
    return new DefiniteFailure(
        Failure.Code.INSUFFICIENT_REPLICAS,
        objection
            + (asyncWorks ? "; a folder with copies and --async needs only one site" : "")
            + "; nothing was stored");
  }

  private Map<NodeId, NodeAbilities> abilities(List<Member> known, Namespace namespace) {
    Map<NodeId, NodeAbilities> abilities = new TreeMap<>();
    for (Member member : known) {
      NodeId node = new NodeId(member.getNode());
      abilities.put(
          node,
          NodeAbilities.of(member, namespace.draining().contains(node), access.sites().get()));
    }
    return abilities;
  }

  /** What each member can do, as this node knows it now. */
  Map<NodeId, NodeAbilities> abilities() {
    return abilities(members.get(), access.journal().readLocal().namespace());
  }

  private static List<PlacementCandidate> candidates(
      List<Member> known, Map<NodeId, NodeAbilities> abilities) {
    List<PlacementCandidate> candidates = new ArrayList<>();
    for (Member member : known) {
      NodeId node = new NodeId(member.getNode());
      boolean accepts = Objects.requireNonNull(abilities.get(node)).acceptsChunks();
      candidates.add(
          new PlacementCandidate(
              node, member.getZone(), accepts, PlacementCandidate.assumedFreeBytes(member)));
    }
    return candidates;
  }

  private static int alive(List<PlacementCandidate> candidates) {
    return (int) candidates.stream().filter(PlacementCandidate::alive).count();
  }
}
