package sandstore.node.service;

import io.grpc.stub.StreamObserver;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import sandstore.node.journal.VotingGroup;
import sandstore.node.membership.Membership;
import sandstore.node.membership.Quorum;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.SiteQueries;
import sandstore.node.repair.RepairScheduler;
import sandstore.proto.ConfigureRequest;
import sandstore.proto.ConfigureResponse;
import sandstore.proto.ExposedRequest;
import sandstore.proto.Failure;
import sandstore.proto.Holding;
import sandstore.proto.InspectRequest;
import sandstore.proto.InspectResponse;
import sandstore.proto.MemberServiceGrpc;
import sandstore.proto.Operation;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.proto.RemovalRequest;
import sandstore.proto.RemovalResponse;
import sandstore.proto.SnapshotRequest;
import sandstore.proto.SnapshotResponse;
import sandstore.proto.TableRequest;
import sandstore.proto.TableResponse;
import sandstore.proto.TransferRequest;
import sandstore.proto.TransferResponse;
import sandstore.proto.VouchRequest;
import sandstore.proto.VouchResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/** The gRPC service that adds and removes members and voters. */
public final class MemberEndpoint extends MemberServiceGrpc.MemberServiceImplBase {
  private final RepairScheduler repair;
  private final NamespaceAccess access;
  private final Membership membership;

  public MemberEndpoint(NamespaceAccess access, Membership membership, RepairScheduler repair) {
    this.repair = repair;
    this.access = access;
    this.membership = membership;
  }

  private VotingGroup group() {
    String problem = "this topology has no voters, and no node can join or leave";
    var group = access.journal().group();
    return group.orElseThrow(() -> new DefiniteFailure(Failure.Code.UNSUPPORTED, problem));
  }

  @Override
  public void decide(ProposeRequest request, StreamObserver<ProposeResponse> to) {
    Operation operation = request.getOperation();
    boolean accepted = operation.hasAdmitNode() || operation.hasRetireNode();
    UnaryReply.replyAsync(to, () -> access.propose(operation, accepted, "MemberService"));
  }

  @Override
  public void configure(ConfigureRequest request, StreamObserver<ConfigureResponse> to) {
    UnaryReply.replyAsync(to, () -> configure(request));
  }

  private static NodeId node(String name) {
    NodeId node = new NodeId(name);
    if (!node.isNode()) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "not the name of a node: '" + name + "'");
    }
    return node;
  }

  private CompletableFuture<ConfigureResponse> configure(ConfigureRequest request) {
    NodeId node = node(request.getNode());
    VotingGroup group = group();
    if (request.getStep() == ConfigureRequest.Step.REMOVE) {
      requireQuorumWithout(node, request.getGeneration(), group.votes().voters());
    }
    return group
        .configure(request.getStep(), node, request.getGeneration())
        .thenApply(done ->
            ConfigureResponse.newBuilder()
                .addAllVoters(group.votes().voters())
                .addAllLearners(group.votes().learners())
                .build());
  }

  /**
   * @param voters as {@code node:generation}
   */
  private void requireQuorumWithout(NodeId leaving, long generation, Collection<String> voters) {
    if (!voters.contains(leaving.name() + ":" + generation)) {
      return;
    }
    Set<NodeId> nodes =
        voters.stream()
            .map(voter -> new NodeId(voter.substring(0, voter.indexOf(':'))))
            .collect(Collectors.toSet());
    String objection = Quorum.rejectionReason(nodes, leaving, Set.copyOf(membership.alive()));
    if (objection != null) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, objection);
    }
  }

  @Override
  public void table(TableRequest request, StreamObserver<TableResponse> to) {
    UnaryReply.replyAsync(
        to,
        () ->
            access
                .read(request.getConsistency())
                .thenCompose(now ->
                    repair
                        .holdings(now.namespace())
                        .thenApply(holdings -> table(now.namespace(), holdings))));
  }

  @Override
  public void checkRemoval(RemovalRequest request, StreamObserver<RemovalResponse> to) {
    UnaryReply.replyAsync(
        to,
        () -> {
          node(request.getNode());
          return repair.checkRemoval(request);
        });
  }

  private TableResponse table(Namespace namespace, List<Holding> holdings) {
    VotingGroup.Votes now = group().votes();
    return TableResponse.newBuilder()
        .addAllMembers(namespace.members().all())
        .addAllVoters(now.voters())
        .addAllLearners(now.learners())
        .setLeader(access.journal().leaderName())
        .addAllHoldings(holdings)
        .build();
  }

  @Override
  public void transfer(TransferRequest request, StreamObserver<TransferResponse> to) {
    UnaryReply.with(
        to,
        () -> {
          group().transfer(node(request.getTo()));
          return TransferResponse.getDefaultInstance();
        });
  }

  @Override
  public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> to) {
    var reply = SnapshotResponse.newBuilder();
    UnaryReply.replyAsync(
        to, () -> group().snapshot().thenApply(index -> reply.setIndex(index).build()));
  }

  @Override
  public void vouch(VouchRequest request, StreamObserver<VouchResponse> to) {
    UnaryReply.with(
        to,
        () -> {
          membership.restarted(node(request.getNode()));
          return membership.acceptsLostState()
              ? VouchResponse.getDefaultInstance()
              : group().vouch(request);
        });
  }

  @Override
  public void inspect(InspectRequest request, StreamObserver<InspectResponse> to) {
    UnaryReply.replyAsync(to, () -> CompletableFuture.supplyAsync(() -> inspect(request)));
  }

  private InspectResponse inspect(InspectRequest request) {
    VotingGroup.WholeLog log = group().wholeLog();
    var all = ExposedRequest.newBuilder().setPath("/").addAllAlive(request.getSurvivorsList());
    return InspectResponse.newBuilder()
        .setTerm(log.term())
        .setLastIndex(log.lastIndex())
        .setLastTerm(log.lastTerm())
        .setFiles(log.namespace().files())
        .addAllMembers(log.namespace().members().all())
        .setExposed(
            new SiteQueries(log.namespace(), access.sites().get().groups()).exposed(all.build(), 0))
        .build();
  }
}
