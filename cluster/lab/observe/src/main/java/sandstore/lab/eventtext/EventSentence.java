package sandstore.lab.eventtext;

import java.util.Locale;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.NodeJudged;
import sandstore.proto.NodeStalled;
import sandstore.proto.RepairAwaits;
import sandstore.proto.ReplicasReplaced;
import sandstore.proto.RequestServed;
import sandstore.proto.RpcAnswered;
import sandstore.proto.Work;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.text.English;

/** Describes an event in one English sentence, without a full stop. */
public final class EventSentence {
  /** Under load, one event stands for several RPCs. */
  private static final String LIKE_IT = "[ (and {like_it} like it)]";

  private static final String APPLIED = "{self} applied entry {index}: ";
  private static final String MEMBER = APPLIED + "{node}, generation {generation}, ";
  private static final String FORGOTTEN = "[; the cluster no longer counts its {forgotten:copy}]";
  private static final String SILENCE = "{self} heard nothing from {peer} for {silent_millis} ms";

  private final Event event;

  /** What stands for {@link #APPLIED} in the templates. */
  private final String applied;

  private final boolean brief;

  private EventSentence(Event event, String applied, boolean brief) {
    this.brief = brief;
    this.event = event;
    this.applied = applied;
  }

  /** Returns the sentence for an event of any kind. It contains no control characters. */
  public static String of(Event event) {
    return Style.sanitize(new EventSentence(event, APPLIED, false).sentence());
  }

  /** The same for a line that is about one log entry: without the node that applied it. */
  public static String ofEntry(Event event) {
    return Style.sanitize(new EventSentence(event, "", false).sentence());
  }

  /** The same for a learner: without the number of an operation, and the answer of each node. */
  public static String ofResult(Event event) {
    return Style.sanitize(new EventSentence(event, APPLIED, true).sentence());
  }

  /** {@code 17..18}, or {@code 17}. */
  static String range(long first, long last) {
    return first == last ? String.valueOf(first) : first + ".." + last;
  }

  private String fillTemplate(String template) {
    return new EventTemplate(event).fill(template.replace(APPLIED, applied));
  }

  /** The table of all sentences. It has no default, so the compiler asks for each new kind. */
  private String sentence() {
    return switch (event.getKindCase()) {
      // Processes
      case NODE_SPAWNED ->
          fillTemplate(
              event.getNodeSpawned().getWaits().isEmpty()
                  ? "{node} was started, process {pid}"
                  : "{node} runs, but {waits}");
      case NODE_REACHABILITY ->
          fillTemplate(
              event.getNodeReachability().getReachable()
                  ? "the lab reaches {node} again"
                  : "the lab cannot reach {node}: {cause}");
      case NODE_EXITED -> fillTemplate("{node} ended: {cause}");
      case NODE_WIPED -> fillTemplate("the lab deleted all data of {node}");
      case NODE_PAUSED -> fillTemplate("{node} was paused");
      case NODE_RESUMED -> fillTemplate("{node} was resumed");

      // Elections
      case TERM_ADVANCED -> fillTemplate("{self} moved to term {term}");
      case VOTE_CAST -> RaftSentences.vote(event);
      case ROLE_CHANGED -> RaftSentences.role(event);
      case LEADER_ELECTED -> RaftSentences.elected(event);
      case LEADER_STEPPED ->
          fillTemplate("{self} stepped down (stopped leading) in term {term}[: {reason}]");
      case PRE_VOTE_STARTED ->
          fillTemplate("{self} asked whether it would be elected in term {term}");
      case ELECTION_STARTED ->
          fillTemplate("{self} starts an election for term {term}")
              + (event.getElectionStarted().getForced() ? ", on request" : "");
      case ELECTION_TIMER_RESET ->
          fillTemplate("{self} heard from {by} and reset its election timer");

      // The log
      case ENTRIES_APPENDED -> RaftSentences.appended(event);
      case ENTRIES_TRUNCATED -> RaftSentences.truncated(event);
      case COMMIT_ADVANCED -> fillTemplate("{self} knows that entries up to {to} are committed");
      case APPLIED -> fillTemplate("{self} applied entries up to {to}");
      case LOG_COMPACTED ->
          fillTemplate("{self} compacted its log, which now begins at entry {first}");
      case SNAPSHOT_SAVED ->
          fillTemplate("{self} saved a snapshot up to entry {index}, {bytes:byte}");
      case SNAPSHOT_DAMAGED ->
          fillTemplate(
              "the snapshot of {self} up to entry {index} is damaged ({problem}); it saves a new one");
      case SNAPSHOT_INSTALLED ->
          fillTemplate("{self} installed a snapshot up to entry {index} from {from}");
      case CONFIGURATION_CHANGED ->
          fillTemplate(
              "{self} uses the configuration: voters {voters_list}[; learners {learners_list}]");
      case REPLICATOR_MOVED -> fillTemplate("{self} will next send entry {next} to {peer}");
      case IN_SYNC_CHANGED ->
          fillTemplate(
                  "{self} knows the in-sync replicas of term {replicas.view}: {replicas.in_sync_list}")
              + (event.getInSyncChanged().getConfirmed()
                  ? ""
                  : "; no primary has confirmed its log");

      // Messages
      case RPC_SENT ->
          fillTemplate("{self} sent {kind} to {to}[, term {detail.term}][, {detail.entries:entry}]")
              + fillTemplate("[, delayed by {delay_millis} ms]" + LIKE_IT);
      case RPC_RECEIVED -> fillTemplate("{self} received {kind} from {from}" + LIKE_IT);
      case RPC_ANSWERED -> answered(event.getRpcAnswered());
      case RPC_DROPPED ->
          (event.getRpcDropped().getReply() ? "the reply to " : "")
              + fillTemplate("{kind} {from} -> {to} was dropped: {rule}" + LIKE_IT);
      case RPC_FAILED -> fillTemplate("{self}'s {kind} to {to} failed: {reason}" + LIKE_IT);
      case RULE_APPLIED -> RaftSentences.decision(event);
      case RPC_HELD -> HeldMessageSentences.held(event);
      case RPC_RELEASED -> HeldMessageSentences.released(event);

      // Chunks
      case CHUNK_SENT ->
          fillTemplate("{self} sends {id} to ")
              + ChunkSentences.route(event.getChunkSent())
              + ChunkSentences.placement(
                  event.getChunkSent().getChoicesList(), event.getChunkSent().getNodesList());
      case CHUNK_WRITTEN ->
          fillTemplate("{id} was acknowledged by ")
              + ChunkSentences.acknowledgements(event.getChunkWritten());
      case CHUNK_READ ->
          fillTemplate("{self} reads {id}: ") + ChunkSentences.requests(event.getChunkRead());
      case CONTENTS_SURVEYED ->
          fillTemplate(
              "the lab read the list of files from {stamp.node}, and the nodes' lists of chunks");
      case CHUNK_STARTED -> fillTemplate("{self} is receiving {id}");
      case CHUNK_STORED ->
          fillTemplate("{self} stored {id}, {length:byte}")
              + ChunkSentences.origin(event.getNode(), event.getChunkStored());
      case CHUNK_VERIFIED -> fillTemplate("{self} verified {id}");
      case REPLICA_CORRUPT ->
          fillTemplate(
              event.getReplicaCorrupt().getId().getFragment() == 0
                  ? "{self}'s copy of {id} is damaged: {reason}"
                  : "{id} is damaged on {self}: {reason}");
      case REPLICA_REPAIRED ->
          fillTemplate(
              event.getReplicaRepaired().getId().getFragment() == 0
                  ? "{self} repaired its copy of {id} from {from}"
                  : "{self} repaired {id} from {from}");
      case CHUNK_TRASHED -> fillTemplate("{self} put {id} into its trash: {reason}");
      case CHUNK_DELETED -> fillTemplate("{self} deleted {id}");

      // The namespace
      case FILE_COMMITTED ->
          fillTemplate(APPLIED + "{path} has {length:byte} in {chunks:chunk}")
              + switch (event.getFileCommitted().getOrigin()) {
                case SHARED -> ", deduplicated";
                case COPIED -> ", as a copy";
                case JOINED -> ", joined from parts";
                case RESTORED -> ", restored";
                case CONVERTED -> ", converted";
                default -> "";
              }
              + (event.getFileCommitted().getVersion() > 1
                  ? fillTemplate(", version {version}")
                  : "");
      case FILE_REMOVED -> fillTemplate(APPLIED + "{path} was removed, {files:file}");
      case FILE_RENAMED -> fillTemplate(APPLIED + "{from} was renamed to {to}");
      case SESSION_OPENED -> fillTemplate("{self} opened session {session} for {client}");
      case SESSION_EXPIRED -> fillTemplate("{self} ended session {session}"); // expired, or closed
      case REPLICATION_COUNTED ->
          fillTemplate("{self} counted {files:file} in {chunks:chunk}, ")
              + fillTemplate("{under_replicated} under-replicated");

      // Members
      case PEER_SUSPECTED ->
          fillTemplate(SILENCE + " and suspects that it is down")
              + PartSentences.claim(event.getPeerSuspected().getClaim());
      case PEER_DEAD ->
          fillTemplate(SILENCE + " and considers it dead")
              + PartSentences.claim(event.getPeerDead().getClaim());
      case PEER_ALIVE ->
          fillTemplate("{self} hears {peer} [through {via} ]")
              + (event.getPeerAlive().getAgain() ? "again" : "for the first time");
      case NODE_STALLED -> stall(event.getNodeStalled());
      case NODE_JUDGED -> slowNode(event.getNodeJudged());
      case MEMBER_REGISTERED -> fillTemplate(MEMBER + "is registered (start {incarnation})");
      case MEMBER_ADMITTED -> fillTemplate(MEMBER + "may join, in {zone}" + FORGOTTEN);
      case MEMBER_RETIRED -> fillTemplate(MEMBER + "is no longer a member" + FORGOTTEN);
      case NODE_LEFT -> fillTemplate("{node} left the cluster");
      case RECOVERY_FORCED ->
          fillTemplate(
              "forced recovery: the cluster continues from the log of {node}, up to entry {index}");
      case ADMIN_STATE ->
          fillTemplate("the lab noted the mode of the cluster and its pending maintenance");
      case RECOVERY_CONFIRMED ->
          fillTemplate("the recovery is confirmed: garbage collection is on again");
      case LATENCY_MEASURED ->
          "bench measured " + ChunkSentences.latency(event.getLatencyMeasured());
      case PART_CHANGED -> PartSentences.of(event.getPartChanged());
      case EXPERIMENT_MEASURED -> ExperimentChart.sentence(event.getExperimentMeasured());
      case LOAD_MEASURED ->
          fillTemplate("users: {attempts:attempt} in one second, {ok} ok, {retrying} retrying");

      // Repair
      case REPAIR_QUEUED ->
          fillTemplate(
                  event.getRepairQueued().getId().getFragment() == 0
                      ? "{id} has {copies} of {wanted:copy} and is being repaired"
                      : "{id} is being repaired; {copies} of the chunk's fragments can be read")
              + ChunkSentences.cause(event.getRepairQueued().getReason());
      case REPAIR_DONE ->
          event.getRepairDone().getFrom().isEmpty()
              ? fillTemplate("{id} is intact on {to}")
              : fillTemplate(
                      event.getRepairDone().getRebuilt() == 0
                          ? "{id} was copied from {from} to {to}"
                          : "{to} rebuilt {id}: it read {bytes:byte} from {from} to get {rebuilt:byte}")
                  + ChunkSentences.cause(event.getRepairDone().getReason());
      case REPAIR_PROGRESS -> progress(event.getRepairProgress().getWork());
      case SCRUB_PROGRESS ->
          progress(event.getScrubProgress().getWork()) + fillTemplate(", {work.problems} damaged");
      case REPAIR_AWAITS -> gracePeriod(event.getRepairAwaits());
      case REPAIR_BLOCKED ->
          fillTemplate("{self} ") + BlockedRepairText.summary(event.getRepairBlocked());
      case ORPHANS_COUNTED -> fillTemplate("{self} has {chunks:chunk} that no file refers to");
      case DRAINING_SET ->
          event.getDrainingSet().getOn()
              ? fillTemplate(APPLIED + "{node} is draining and gets no new chunks")
              : fillTemplate(APPLIED + "{node} is no longer draining");
      case NODE_DRAINED -> fillTemplate("{node} is drained: no chunk depends on it any more");
      case GARBAGE_MARKED ->
          fillTemplate(
              APPLIED
                  + "{chunks:chunk} marked as garbage[; other files or versions still use {kept}]");
      case REPLICAS_REPLACED ->
          fillTemplate(APPLIED + "{id} is on ") + holders(event.getReplicasReplaced());
      case CHUNK_LOST ->
          fillTemplate(
              event.getChunkLost().getCoded()
                  ? "{id} is lost: too few of its fragments are intact"
                  : "{id} is lost: its copies on {nodes_list} are all damaged");

      // Replicas without a leader
      case VERSIONS_STORED -> ReplicaSentences.stored(event.getNode(), event.getVersionsStored());
      case QUORUM_COUNTED -> ReplicaSentences.counted(event.getQuorumCounted());
      case TREES_COMPARED -> ReplicaSentences.compared(event.getNode(), event.getTreesCompared());
      case CATCH_UP_ADVANCED ->
          ReplicaSentences.caughtUp(event.getNode(), event.getCatchUpAdvanced());
      case QUORUM_SET -> ReplicaSentences.settings(event.getQuorumSet());
      // Faults
      case FAULT_SET -> FaultSentences.set(event.getFaultSet());
      case FAULT_CLEARED -> FaultSentences.cleared(event.getFaultCleared());
      case ORDERS_OBEYED ->
          (event.getNode().equals("lab") ? "the lab published" : fillTemplate("{self} uses"))
              + fillTemplate(" fault configuration {version}");
      case POWER_LOST ->
          fillTemplate("{node} lost power[; it lost unsynced writes to {files:file}]")
              + fillTemplate("[; it lost {names:unsynced directory change}]");
      case BYTES_FLIPPED ->
          (event.getBytesFlipped().getGone() ? "the lab removed " : "the lab flipped ")
              + (event.getPath().isEmpty()
                  ? fillTemplate("{bytes:byte} of {node}/{file} at offset {offset}")
                  : fillTemplate("{bytes:byte} on {node}, in a chunk of ")
                      + event.getPath()
                      + (event.hasUse() ? " (" + ChunkSentences.use(event.getUse()) + ")" : ""));
      case DISK_SPACE_CHANGED ->
          fillTemplate(
                  event.getDiskSpaceChanged().getFull()
                      ? "the disk of {self} is too full for new chunks: "
                      : "the disk of {self} has room again: ")
              + ByteSizes.of(event.getDiskSpaceChanged().getFreeBytes())
              + " free";
      case DISK_FAILED -> fillTemplate("the disk of {self} failed at {file}: {problem}");
      case QUARANTINED ->
          fillTemplate("{self} is quarantined: " + quarantineCause() + " ({reason})");

      // The lab's client
      case OPERATION_INVOKED -> operation("began");
      case OPERATION_OK -> operation("succeeded");
      case OPERATION_FAILED ->
          operation("did not happen") + cause(event.getOperationFailed().getFailure());
      case OPERATION_UNKNOWN ->
          operation("may have happened") + cause(event.getOperationUnknown().getFailure());

      // The S3 server
      case REQUEST_SERVED -> request(event.getRequestServed());
      case REQUEST_WAITING ->
          fillTemplate("request {id}, {operation}[ {key}], has no answer yet[: {cause}]");
      case REQUESTS_COUNTED ->
          fillTemplate(
              event.getNode().equals(NodeId.CLIENT.name())
                  ? "the clients of the load ended more operations: {ok} succeeded[, {refused} failed][, {unknown} with unknown outcome]"
                  : "the S3 server answered more requests: {ok} succeeded[, {refused} were refused]");

      // The cluster's clock
      case CLOCK_CHANGED -> ClockSentences.changed(event.getClockChanged());
      case CLOCK_STEPPED -> fillTemplate("one step: {sentence}");
      case TIMERS_LISTED ->
          "the lab listed "
              + English.count(event.getTimersListed().getTimersCount(), "pending timer");
      // Observation
      case INVARIANT_JUDGED ->
          event.getInvariantJudged().getBroken()
              ? fillTemplate("{invariant} is broken: {sentence}")
              : switch (event.getInvariantJudged().getCoverage()) {
                case NOT_JUDGED -> fillTemplate("{invariant} is not checked: {sentence}");
                case PARTLY_JUDGED ->
                    fillTemplate("{invariant} is checked only in part: {sentence}");
                default -> fillTemplate("{invariant} is being checked: {sentence}");
              };
      case SITES_SET ->
          fillTemplate("the lab set the sites {names_list}, and the home site {home}");
      case CHUNK_CROSSED ->
          fillTemplate("{self} saw {bytes:byte} of a chunk go from {from} to {to}");
      case NOTE_ADDED -> fillTemplate("note: {text}");
      case NODE_STATE -> fillTemplate("{self} reported its whole state");
      case EVENTS_LOST -> {
        long lost = event.getEventsLost().getLast() - event.getEventsLost().getFirst() + 1;
        yield "the lab fell behind and missed "
            + English.count(lost, "event")
            + fillTemplate(" of {self}");
      }
      case KIND_NOT_SET -> fillTemplate("{self} reported an event that this lab does not know");
    };
  }

  /** Calls the operation by the name of its command. */
  public static String command(String kind) {
    return kind.replace("makeFolder", "mkdir")
        .replace("getRange", "get")
        .replace("getVersion", "get")
        .replace("setPolicy", "policy")
        .replace("setQuota", "quota")
        .replace("removeVersions", "remove versions of");
  }

  private String quarantineCause() {
    return switch (event.getQuarantined().getWhat()) {
      case "peer" -> "its data conflicts with what its peers remember";
      case "copy" -> "its data is out of date";
      case "meta" -> "it cannot trust its saved term and vote";
      // After an internal error, the field holds a whole clause.
      default ->
          event.getQuarantined().getWhat().contains(" ") ? "{what}" : "it cannot trust its {what}";
    };
  }

  private String operation(String outcome) {
    String kind = command(fillTemplate("{kind}"));
    if (!brief) {
      return kind + fillTemplate("[ {path}] (operation {id}) " + outcome);
    }
    boolean reads = kind.equals("get") || kind.equals("stat"); // a read begins with a stat
    return (reads ? "a read of" : kind) + fillTemplate("[ {path}] " + outcome);
  }

  private String cause(Failure failure) {
    String cause = failure.getMessage();
    if (brief && (failure.getUnreadable() || failure.getStatesOutcome())) {
      cause = cause.replace(failure.getAnswers(), "").replace(UnknownOutcome.CLAUSE, "");
    }
    return cause.isEmpty() ? "" : ": " + cause;
  }

  private String request(RequestServed request) {
    if (request.getAnswerLost()) {
      String effect =
          request.getUnknown()
              ? "; it may have happened"
              : request.getStatus() < 400 ? "; it took effect" : "; it changed nothing";
      return fillTemplate(
              "request {id}, {operation}[ {key}], lost its connection after {took_millis} ms")
          + (request.getWrites() ? effect : "");
    }
    return fillTemplate(
            "request {id}, {operation}[ {key}], got {status}[ {error}] after {took_millis} ms")
        + fillTemplate("[; it transferred {chunks:chunk}, using {nodes_list}]")
        + (request.getUnknown() ? "; it may have happened" : "");
  }

  private String answered(RpcAnswered rpc) {
    String how =
        switch (rpc.getKind()) {
          case "RequestVote", "PreVote" -> rpc.getDetail().getGranted() ? " with yes" : " with no";
          case "AppendEntries", "Replicate" ->
              rpc.getDetail().getSuccess() ? "" : " with a refusal";
          default -> "";
        };
    long micros = rpc.getTookMicros();
    String took = micros <= 0 ? "" : String.format(Locale.ROOT, " after %.1f ms", micros / 1e3);
    return fillTemplate("{to} answered {self}'s {kind}") + how + took + fillTemplate(LIKE_IT);
  }

  private String stall(NodeStalled stall) {
    String busy =
        "the machine was busy" + (stall.getBusy() ? "" : ", or the process was suspended");
    return String.format(
        Locale.ROOT,
        "%s did not run for %.1f s: %s",
        event.getNode(),
        stall.getMillis() / 1e3,
        stall.getPaused() ? "the lab had paused it" : busy);
  }

  private static String slowNode(NodeJudged node) {
    String state = node.getSlow() ? "slow and gets no" : "fast again and gets";
    return "%s is %s new chunks: clients waited %s ms, the limit is %s ms"
        .formatted(node.getPeer(), state, node.getP99Micros() / 1000, node.getLimitMicros() / 1000);
  }

  private String progress(Work work) {
    if (work.getFinished() && work.getProblems() > 0 && work.getDone() < work.getTotal()) {
      return fillTemplate(
          "{self}: {work.what} could complete only {work.done} of {work.total:chunk}");
    }
    return work.getFinished()
        ? fillTemplate("{self}: {work.what} is finished, {work.total:chunk}")
        : fillTemplate("{self}: {work.what}, {work.done} of {work.total:chunk}");
  }

  private String gracePeriod(RepairAwaits wait) {
    if (wait.getNodesCount() == 0) {
      return fillTemplate("{self}: repair no longer waits for a node");
    }
    String left =
        (wait.getMillis() + 999) / 1000 + fillTemplate(" s more before it copies {chunks:chunk}");
    return fillTemplate("{self}: repair waits for {nodes_list} for ") + left;
  }

  private static String holders(ReplicasReplaced replaced) {
    int fragment = replaced.getId().getFragment();
    return fragment < 1 || fragment > replaced.getReplicasCount()
        ? String.join(", ", replaced.getReplicasList())
        : replaced.getReplicas(fragment - 1);
  }
}
