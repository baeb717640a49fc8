// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.Node;
import sandstore.node.Operator;
import sandstore.node.fault.ActiveFaultConfig;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.MemberTable;
import sandstore.proto.Failure;
import sandstore.proto.HelloRequest;
import sandstore.proto.HelloResponse;
import sandstore.proto.NodeState;
import sandstore.proto.Orders;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Tls;
import sandstore.wire.Token;
import sandstore.wire.clock.RealTime;
import sandstore.wire.file.DurableFiles;
import sandstore.wire.file.KeptChunks;
import sandstore.wire.member.JoinProtocol;
import sandstore.wire.server.ClientRights;
import sandstore.wire.server.GrpcServers;
import sandstore.wire.settings.NodeSettings;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.Hellos;
import sandstore.wire.standalone.MemberKey;
import sandstore.wire.transport.DaemonThreads;

/**
 * One node without a lab. Its folder has {@code data}, which is like the folder of any node, and
 * {@code run}, which the script {@code node.sh} shares. The file {@code run/ready} exists while the
 * node is a member, hears the leader, and has applied what that had committed a round ago.
 */
@RealTime("a node without a lab has no other clock")
public final class StandaloneNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneNode.class);
  private static final Duration ROUND = Duration.ofSeconds(1);

  /** Between the rounds of a node that is not ready. */
  private static final Duration QUICK_ROUND = Duration.ofMillis(250);

  private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(2);

  private final ClusterFile file;
  private final ClusterFile.Entry self;
  private final Path data;
  private final Path readyFile;
  private final Consumer<String> news;
  private final Tls tls;
  private final MemberKey key;
  private final Channels channels;
  private final NodeConfiguration configuration;
  private final PeerBook peers;

  private final HelloResponse identity;
  private volatile @Nullable Node node;
  private volatile int format;
  private volatile boolean ready;
  private volatile String haltReason = "";
  private String lastNews = "";

  /**
   * Checks the files, and opens no socket.
   *
   * @param news gets a sentence when the state of the node changes
   * @throws IOException with one line that says why the node cannot start
   */
  public StandaloneNode(Path folder, ClusterFile file, NodeId name, Consumer<String> news)
      throws IOException {
    this.file = file;
    this.news = news;
    self = file.entry(name).orElseThrow(() -> new IOException(file.file() + " has no " + name));
    tls = Tls.of(file.credentials(name));
    Token token = file.token();
    data = Files.createDirectories(folder.resolve("data"));
    DurableFiles.forceName(data);
    key = new MemberKey(data, file.credentials(name));
    readyFile = Files.createDirectories(folder.resolve("run")).resolve("ready");
    configuration =
        new NodeConfiguration(data, folder.resolve("run"), file.settings().repairGrace());
    channels = new Channels(name, token, new LinkGate(), RpcTap.SILENT, tls);

    peers =
        new PeerBook(
            file,
            self.address(),
            resolved -> {
              channels.follow(AddressBook.of(resolved));
              configuration.setAddresses(resolved);
            });
    identity =
        HelloResponse.newBuilder()
            .setCluster(file.cluster())
            .setProcess(new SecureRandom().nextLong())
            .setPid(ProcessHandle.current().pid())
            .setNewestFormat(NodeSettings.NEWEST_FORMAT)
            .setCertificateExpiryMillis(file.credentials(name).expiry().toEpochMilli())
            .build();
  }

  /**
   * Runs the node until the thread is interrupted.
   *
   * @param fatal gets the reason, and ends the process; called when the node could break a
   *     guarantee if it continued
   * @throws IOException the node cannot start, or the cluster has a format that it does not know
   */
  public void run(Consumer<String> fatal) throws IOException, InterruptedException {
    Files.deleteIfExists(readyFile);
    Optional<Seat> found = Seat.read(data, NodeSettings.NEWEST_FORMAT);
    Seat seat = found.isPresent() ? found.get() : awaitSeat();
    new KeptChunks(data).restore();
    format = seat.format();
    configuration.setFormat(format);
    Node running =
        Node.start(seat.settings(file, self, data), () -> fatal.accept(haltReason), new Alone());
    node = running;
    if (!seat.started() && running.journal().group().isPresent()) {
      seat = save(seat.asStarted());
    }
    tell("runs on port " + running.port() + ", generation " + seat.generation());
    long committed = Long.MAX_VALUE;
    while (true) {
      Map<NodeId, HelloResponse> answers = askPeers();
      seat = agreeOnFormat(seat, running, answers);
      var leader = Hellos.leader(answers).orElse(null);
      long target = leader == null ? Long.MAX_VALUE : leader.getValue().getCommitIndex();
      if (leader != null && !ready && !seat.joining()) {
        retireIfReplaced(leader.getValue());
      }
      boolean caughtUp = hasCaughtUp(running.journal(), Math.min(committed, target), answers);
      if (seat.joining() && leader != null && join(leader.getKey(), seat, caughtUp)) {
        seat = save(seat.asJoined());
      } else if (seat.joining() && running.journal().leads()) {
        seat = save(seat.asJoined());
      }
      setReady(caughtUp && !seat.joining());
      if (running.journal().group().isEmpty()) {
        NodeState.Builder state = NodeState.newBuilder();
        running.journal().describe(state);
        tell("is in quarantine (" + String.join("; ", state.getQuarantinedList()) + ")");
      }
      committed = target;
      Thread.sleep((ready ? ROUND : QUICK_ROUND).toMillis());
    }
  }

  /**
   * A node that was away during its removal has no mark in its folder. With the mark, its next
   * start sets the folder aside.
   */
  private void retireIfReplaced(HelloResponse leader) throws IOException {
    if (leader.getRemovedList().contains(self.id().name())
        && leader.getCommitIndex() > describe().getCommitIndex()
        && key.isReplaced()) {
      Files.writeString(data.resolve(NodeSettings.RETIRED_FILE), "removed from the cluster\n");
      throw new IOException(
          self.id()
              + " was removed and deployed again; at its next start, it joins as a new member");
    }
  }

  private Seat awaitSeat() throws IOException, InterruptedException {
    EmptyFolder empty = new EmptyFolder(data, file, self, channels);
    var endpoint =
        new HelloEndpoint(
            () -> identity.toBuilder().setWaits(empty.waits()).setOrders(configuration.orders()),
            peers,
            empty::init);
    ExecutorService handlers = Executors.newCachedThreadPool(new DaemonThreads("waiting"));
    Server server = WaitingServer.start(file, self, tls, handlers, endpoint.guarded());
    try {
      while (true) {
        Map<NodeId, HelloResponse> answers = askPeers();
        requireKnown(
            FormatAgreement.next(0, NodeSettings.NEWEST_FORMAT, false, List.of(), answers));
        Optional<Seat> seat = empty.await(answers, QUICK_ROUND);
        if (seat.isPresent()) {
          return seat.get();
        }
        tell(empty.waits());
      }
    } finally {
      GrpcServers.close(server, ROUND.toMillis());
      server.awaitTermination();
      handlers.shutdown();
    }
  }

  private Map<NodeId, HelloResponse> askPeers() {
    var request = HelloRequest.newBuilder().setFrom(self.address()).build();
    Map<NodeId, HelloResponse> answers =
        Hellos.askAll(channels, peers.others(), request, HELLO_TIMEOUT);
    answers.values().removeIf(answer -> !answer.getCluster().equals(file.cluster()));
    answers.values().forEach(peers::learn);
    configuration.tick(answers.values());
    return answers;
  }

  private Seat agreeOnFormat(Seat seat, Node running, Map<NodeId, HelloResponse> answers)
      throws IOException {
    List<NodeId> others =
        running.membership().nodes().stream().filter(n -> !n.equals(self.id())).toList();
    int next =
        FormatAgreement.next(
            format,
            NodeSettings.NEWEST_FORMAT,
            running.journal().isCaughtUpLeader(),
            others,
            answers);
    requireKnown(next);
    if (next == format) {
      return seat;
    }
    Seat raised = save(seat.withFormat(next));
    format = next;
    configuration.setFormat(next);
    tell("uses format " + next + " now");
    return raised;
  }

  private static void requireKnown(int used) throws IOException {
    if (used > NodeSettings.NEWEST_FORMAT) {
      throw new IOException(
          "the cluster has format " + used + ", which this version does not know; run a newer one");
    }
  }

  /**
   * A follower knows a leader only while that one's messages reach it. A ready node stays ready if
   * only the leader's {@code Hello} is late.
   */
  private boolean hasCaughtUp(Journal journal, long committed, Map<NodeId, HelloResponse> answers) {
    if (journal.group().isEmpty()) {
      return false; // in quarantine
    }
    if (journal.leader() == null || journal.leads()) {
      return journal.isCaughtUpLeader();
    }
    return Hellos.leader(answers).isEmpty()
        ? ready
        : local(journal).filter(now -> now.appliedIndex() >= committed).isPresent();
  }

  /** Empty in quarantine, which can begin at any time. */
  private static Optional<Journal.Reading> local(Journal journal) {
    try {
      return Optional.of(journal.readLocal());
    } catch (DefiniteFailure quarantined) {
      return Optional.empty();
    }
  }

  /** Asks for the log, or for a vote once the node has caught up. Returns whether it has joined. */
  private boolean join(NodeId leader, Seat seat, boolean caughtUp) throws InterruptedException {
    var protocol = new JoinProtocol(self.id(), new DirectLeaderCall(channels.free(leader)));
    try {
      if (caughtUp) {
        protocol.promote(seat.generation());
      } else {
        protocol.addLearner(seat.generation());
      }
      return caughtUp;
    } catch (StatusRuntimeException e) {
      LOG.info("the join goes on in the next round: {}", e.getStatus());
      return false;
    }
  }

  private Seat save(Seat seat) throws IOException {
    seat.write(data);
    return seat;
  }

  private void setReady(boolean now) {
    if (now != ready) {
      ready = now;
      tell(now ? "is ready" : "is not ready: it hears no leader, or lacks entries");
    }
    try {
      if (!now) {
        Files.deleteIfExists(readyFile);
      } else if (!Files.exists(readyFile)) {
        Files.createFile(readyFile);
        key.record();
      }
    } catch (IOException e) {
      LOG.debug("failed to change {}; the next round tries again", readyFile, e);
    }
  }

  private void tell(String sentence) {
    if (!sentence.equals(lastNews)) {
      lastNews = sentence;
      LOG.info("{}", sentence);
      news.accept(self.id() + ": " + sentence);
    }
  }

  private HelloResponse.Builder describe() {
    Node running = node;
    HelloResponse.Builder hello =
        identity.toBuilder().setFormat(format).setOrders(configuration.orders());
    if (running == null) {
      return hello.setWaits("it starts");
    }
    NodeState.Builder state = NodeState.newBuilder();
    running.journal().describe(state);
    hello.setIncarnation(running.incarnation()).setReady(ready).setTerm(state.getTerm());
    hello.setLeads(running.journal().isCaughtUpLeader()).setCommitIndex(state.getCommitIndex());
    MemberTable table =
        local(running.journal()).map(now -> now.namespace().members()).orElse(MemberTable.EMPTY);
    for (NodeId member : running.membership().nodes()) {
      hello
          .addMembersBuilder()
          .setAddress(peers.of(member))
          .setZone(running.membership().zoneOf(member))
          .setGeneration(table.generation(member));
    }
    table.entries().keySet().stream()
        .filter(table::removed)
        .forEach(gone -> hello.addRemoved(gone.name()));
    return hello;
  }

  /** Ends the node in order. Everything that it has acknowledged is on disk. */
  @Override
  public void close() {
    Optional.ofNullable(node).ifPresent(Node::close);
    peers.close();
    channels.close();
  }

  private final class Alone implements Operator {
    @Override
    public void configure(ActiveFaultConfig faults, Orders fromFile) {
      configuration.attach(faults);
    }

    @Override
    public long obey(ActiveFaultConfig faults, Orders sent) {
      return configuration.obey(sent);
    }

    @Override
    public List<ServerServiceDefinition> services(List<ServerServiceDefinition> usual) {
      var hello =
          new HelloEndpoint(
              StandaloneNode.this::describe,
              peers,
              request -> {
                throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "the cluster exists already");
              });
      return Stream.concat(
              usual.stream()
                  .map(service -> ServerInterceptors.intercept(service, new ClientRights())),
              Stream.of(hello.guarded()))
          .toList();
    }

    @Override
    public void beforeHalt(String reason) {
      haltReason = reason;
    }

    @Override
    public boolean allowsOtherPort() {
      return false;
    }
  }
}
