// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.proto.Dot;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.GetValueRequest;
import sandstore.proto.KeyVersions;
import sandstore.proto.PutValueRequest;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.TreesCompared;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;

/**
 * Real {@link ReplicaNode}s on disks and a network in memory. The test chooses what happens to each
 * message. Each read is judged by a {@link CausalHistory}, and each message must fit the transport.
 */
final class SimulatedRing {
  /** A mistake of the host, which the checks must find. */
  enum HostMistake {
    NONE,
    ACKNOWLEDGES_BEFORE_FSYNC,
    REUSES_ITS_ACTOR_AFTER_A_WIPE,
    COUNTS_AT_ONCE_AFTER_A_WIPE,
    TAKES_OLD_MESSAGES_FOR_NEW,
    RUNS_A_DUPLICATE_AGAIN
  }

  /**
   * A request or a reply on its way.
   *
   * @param name equal for equal messages
   * @param timeOut ends the wait of the caller, unless it has ended
   */
  record Message(String name, boolean request, Runnable deliver, Runnable timeOut) {}

  /** What a client has read. */
  record Context(List<Dot> vector, Set<String> values) {
    static final Context NONE = new Context(List.of(), Set.of());

    /**
     * The same with actors that no node has, as a long life of the key would leave. Each takes 1
     * KiB.
     */
    Context withStrangers(String prefix, int count) {
      Stream<Dot> strangers =
          IntStream.range(0, count)
              .mapToObj(i ->
                  Dot.newBuilder()
                      .setActor(Strings.padEnd(prefix + i, 1_019, '.'))
                      .setCounter(1)
                      .build());
      return new Context(Stream.concat(vector.stream(), strangers).toList(), values);
    }
  }

  private static final ReplicaAnswer TIMEOUT =
      ReplicaAnswer.newBuilder()
          .setFailure(Failure.newBuilder().setCode(Failure.Code.TIMEOUT).setMessage("silent"))
          .build();

  final List<Message> network = new ArrayList<>();
  final List<String> violations = new ArrayList<>();
  final List<Host> hosts = new ArrayList<>();
  final Multiset<String> happened = TreeMultiset.create();
  private final Map<String, CausalHistory> histories = new TreeMap<>();
  private final SortedSet<String> acknowledged = new TreeSet<>();
  private final Map<ByteString, String> names = new HashMap<>();
  private final HostMistake mistake;
  QuorumSettings settings;
  long nanos;
  private long requests;

  SimulatedRing(QuorumSettings settings, HostMistake mistake) {
    this.settings = settings;
    this.mistake = mistake;
    for (int number = 1; number <= settings.getNodes(); number++) {
      hosts.add(new Host(NodeId.of(number)));
    }
  }

  /** One node with its disk. */
  final class Host implements ReplicaHost {
    final NodeId id;
    final Set<NodeId> suspected = new HashSet<>();
    private final Map<List<String>, KeyVersions> disk = new LinkedHashMap<>();
    private final StringBuilder inputs = new StringBuilder();
    ReplicaNode node;
    long skewMillis;
    long largestRecord = Long.MAX_VALUE;
    boolean wiped;
    private int starts;
    private int calls;

    Host(NodeId id) {
      this.id = id;
      node = new ReplicaNode(id, this, new ReplicaStart(id.name(), List.of(), false));
    }

    /** Loses its memory, and with a wipe also its disk. */
    void restart(boolean wipe) {
      nanos++;
      if (wipe || mistake == HostMistake.ACKNOWLEDGES_BEFORE_FSYNC) {
        disk.clear();
      }
      wiped |= wipe && mistake != HostMistake.COUNTS_AT_ONCE_AFTER_A_WIPE;
      starts++;
      boolean reuses = wipe && mistake == HostMistake.REUSES_ITS_ACTOR_AFTER_A_WIPE;
      List<KeyVersions> saved = disk.values().stream().map(Siblings::summary).toList();
      node =
          new ReplicaNode(
              id, this, new ReplicaStart(reuses ? id.name() : id + "." + starts, saved, wiped));
    }

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return nanos / 1_000_000 + skewMillis;
    }

    @Override
    public QuorumSettings settings() {
      return settings;
    }

    @Override
    public boolean suspects(NodeId peer) {
      return suspected.contains(peer);
    }

    @Override
    public void call(NodeId peer, ReplicaCall call, Consumer<ReplicaAnswer> then) {
      String name =
          id + "#" + ++calls + " " + call.getKind() + " " + call.hashCode() + " to " + peer;
      checkSize(call);
      int process = starts;
      AtomicBoolean ended = new AtomicBoolean();
      Consumer<ReplicaAnswer> once =
          answer -> {
            if (process == starts && !ended.getAndSet(true)) {
              inputs.append(name).append(answer.hashCode()).append(';');
              then.accept(answer);
            }
          };
      Runnable timeOut = () -> once.accept(TIMEOUT);
      Host callee = hosts.get(peer.number() - 1);
      Runnable deliver =
          () -> {
            callee.inputs.append(name).append(';');
            callee.node.answer(
                received(call),
                answer -> {
                  checkSize(answer);
                  network.add(
                      new Message(
                          name + " reply " + answer.hashCode(),
                          false,
                          () -> once.accept(answer),
                          timeOut));
                });
          };
      network.add(new Message(name, true, deliver, timeOut));
    }

    @Override
    public KeyVersions load(KeyVersions summary) {
      return Objects.requireNonNull(disk.get(List.of(summary.getKey(), summary.getHintFor())));
    }

    @Override
    public void save(KeyVersions state) {
      state
          .getVersionsList()
          .forEach(version -> assertThat(version.getValue().size()).isEqualTo(version.getLength()));
      disk.compute(
          List.of(state.getKey(), state.getHintFor()),
          (_, _) -> state.getVersionsCount() == 0 ? null : state);
    }

    @Override
    public boolean hasRoom(long bytes, boolean shrinks) {
      return bytes <= largestRecord;
    }

    @Override
    public void saveCaughtUp() {
      wiped = false;
    }

    @Override
    public void report(Event.Builder event) {
      checkSize(event.build());
      if (event.hasVersionsStored()) {
        KeyVersions state = event.getVersionsStored().getState();
        happened.add("too many siblings", state.getVersionsCount() > 200 ? 1 : 0);
        happened.add("too many bytes", Siblings.bytes(state) > 3 << 20 ? 1 : 0);
        happened.add(event.getVersionsStored().getCause().name());
      }
      TreesCompared trees = event.getTreesCompared();
      if (trees.getFinished()) {
        happened.add(
            "keys sent", (int) (trees.getListed() + trees.getSent() + trees.getReceived()));
      }
    }
  }

  private void checkSize(MessageLite message) {
    if (message.getSerializedSize() > Channels.MAX_MESSAGE_BYTES) {
      violations.add("too large: " + message.getClass().getSimpleName());
    }
  }

  private ReplicaCall received(ReplicaCall call) {
    ReplicaCall.Builder copy = call.toBuilder();
    if (mistake == HostMistake.TAKES_OLD_MESSAGES_FOR_NEW) {
      copy.setReadNanos(nanos);
    } else if (mistake == HostMistake.RUNS_A_DUPLICATE_AGAIN && call.hasPut()) {
      copy.getPutBuilder().setId(++requests);
    }
    return copy.build();
  }

  private CausalHistory history(String key) {
    return histories.computeIfAbsent(key, _ -> new CausalHistory());
  }

  /**
   * Starts a write of a unique value. A name that begins with {@code delete} writes a tombstone.
   */
  void write(Host via, String key, String name, Context context) {
    write(via, key, name, 0, context);
  }

  /** The same with a value of at least so many bytes: its name, and then zeros. */
  void write(Host via, String key, String name, int bytes, Context context) {
    boolean delete = name.startsWith("delete");
    ByteString value =
        ByteString.copyFrom(Arrays.copyOf(name.getBytes(UTF_8), Math.max(bytes, name.length())));
    names.put(value, name);
    history(key).sending(name, delete, context.values());
    var request =
        PutValueRequest.newBuilder()
            .setKey(key)
            .setDelete(delete)
            .setValue(delete ? ByteString.EMPTY : value)
            .addAllContext(context.vector())
            .setId(Hashing.murmur3_128().hashUnencodedChars(name).asLong())
            .setSentNanos(nanos);
    via.inputs.append(name).append(';');
    via.node.put(
        request.build(),
        answer -> {
          if (!answer.hasFailure()) {
            history(key).acknowledged(name);
            acknowledged.add(name);
          } else if (answer.getFailure().getCode() == Failure.Code.NO_SPACE) {
            boolean vector = answer.getFailure().getMessage().contains("vector");
            happened.add(vector ? "context refused" : "sibling refused");
          }
        });
  }

  /** Starts a read. The callback runs if it succeeds. */
  void read(Host via, String key, Consumer<Context> then) {
    int began = history(key).now();
    via.inputs.append("read after ").append(acknowledged.hashCode()).append(';');
    readValues(
        via,
        KeyVersions.newBuilder().setKey(key).build(),
        result -> {
          Set<String> values =
              result.getVersionsList().stream()
                  .filter(version -> !version.getDeleted())
                  .map(version -> Objects.requireNonNull(names.get(version.getValue())))
                  .collect(Collectors.toCollection(TreeSet::new));
          CausalHistory.Findings findings = history(key).judge(began, values);
          findings
              .missing()
              .forEach(write -> violations.add("missing: " + write + " in " + values));
          findings
              .returned()
              .forEach(value -> violations.add("returned: " + value + " in " + values));
          then.accept(new Context(result.getVectorList(), values));
        });
  }

  /** Reads again until it has all values, as a client does. */
  private void readValues(Host via, KeyVersions sofar, Consumer<KeyVersions> then) {
    var request = GetValueRequest.newBuilder().setKey(sofar.getKey()).setPartial(true);
    via.node.get(
        request.addAllWanted(PartialStates.missing(sofar)).build(),
        answer -> {
          checkSize(answer);
          if (answer.hasFailure()) {
            return;
          }
          KeyVersions result = PartialStates.fill(answer.getCounted().getResult(), sofar);
          if (PartialStates.missing(result).isEmpty()) {
            then.accept(result);
          } else {
            readValues(via, result, then);
          }
        });
  }

  /** Reads without a fault. */
  Context readNow(Host via, String key) {
    List<Context> read = new ArrayList<>();
    read(via, key, read::add);
    deliverAll();
    assertThat(read).as("a read without a fault").hasSize(1);
    return read.getFirst();
  }

  void deliverAll() {
    while (!network.isEmpty()) {
      network.removeFirst().deliver().run();
    }
  }

  /** Ends all faults, lets the background work finish, and checks each key. */
  void healAndCheck() {
    hosts.forEach(host -> host.suspected.clear());
    deliverAll();
    for (int round = 0; round < 3; round++) {
      for (Host host : hosts) {
        host.node.handOff();
        host.node.compareTrees();
        deliverAll();
      }
    }
    for (Host host : hosts) {
      checkSize(host.node.report());
      if (host.wiped) {
        violations.add("not caught up: " + host.id);
      }
    }
    HashRing ring = new HashRing(settings);
    for (String key : histories.keySet()) {
      Set<List<KeyVersions>> states =
          ring.replicas(key).stream()
              .map(node -> hosts.get(node.number() - 1).node.inspect(key))
              .collect(Collectors.toSet());
      if (states.size() > 1) {
        violations.add("diverged: " + key);
      }
      var _ = readNow(hosts.getFirst(), key);
    }
  }

  /** Equal for two runs in which each node has had the same inputs in the same order. */
  HashCode fingerprint() {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    hosts.forEach(host -> hasher.putUnencodedChars(host.inputs).putChar('|'));
    network.stream().map(Message::name).sorted().forEach(hasher::putUnencodedChars);
    return hasher.hash();
  }
}
