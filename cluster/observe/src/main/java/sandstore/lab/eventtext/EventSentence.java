package sandstore.lab.eventtext;

import java.util.Locale;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.NodeJudged;
import sandstore.proto.RepairAwaits;
import sandstore.proto.RpcAnswered;
import sandstore.proto.Work;

/** Describes an event in one English sentence, without a full stop. */
public final class EventSentence {
  /** Under load, one event stands for several RPCs. */
  private static final String LIKE_IT = "[ (and {like_it} like it)]";

  private static final String OPERATION = "{kind}[ {path}] (operation {id}) ";
  private static final String APPLIED = "{self} applied entry {index}: ";
  private static final String MEMBER = APPLIED + "{node}, generation {generation}, ";
  private static final String FORGOTTEN = "[; the cluster gave up {forgotten:copy} there]";
  private static final String SILENCE = "{self} heard nothing from {peer} for {silent_millis} ms";

  private final Event event;

  private EventSentence(Event event) {
    this.event = event;
  }

  /** Returns the sentence for an event of any kind. It contains no control characters. */
  public static String of(Event event) {
    return Style.sanitize(new EventSentence(event).sentence());
  }

  /** {@code 17..18}, or {@code 17}. */
  static String range(long first, long last) {
    return first == last ? String.valueOf(first) : first + ".." + last;
  }

  /** A number with its noun: {@code 1 file}, {@code 3 files}, {@code 2 copies}. */
  public static String count(long n, String noun) {
    boolean ies = noun.endsWith("y") && noun.matches(".*[^aeiou]y");
    String plural = ies ? noun.substring(0, noun.length() - 1) + "ies" : noun + "s";
    return n + " " + (n == 1 ? noun : plural);
  }

  private String say(String template) {
    return new EventTemplate(event).fill(template);
  }

  /** The table of all sentences. It has no default, so the compiler asks for each new kind. */
  private String sentence() {
    return switch (event.getKindCase()) {
      // Processes
      case NODE_SPAWNED -> say("{node} was started, process {pid}");
      case NODE_EXITED -> say("{node} ended: {cause}");
      case NODE_PAUSED -> say("{node} was paused");
      case NODE_RESUMED -> say("{node} was resumed");

      // Elections
      case TERM_ADVANCED -> say("{self} moved to term {term}");
      case VOTE_CAST -> RaftSentences.vote(event);
      case ROLE_CHANGED -> RaftSentences.role(event);
      case LEADER_ELECTED -> RaftSentences.elected(event);
      case LEADER_STEPPED -> say("{self} stepped down in term {term}[: {reason}]");
      case PRE_VOTE_STARTED -> say("{self} asked whether it would be elected in term {term}");
      case ELECTION_STARTED ->
          say("{self} starts an election for term {term}")
              + (event.getElectionStarted().getForced() ? ", on request" : "");
      case ELECTION_TIMER_RESET -> say("{self} heard from {by} and reset its election timer");

      // The log
      case ENTRIES_APPENDED -> RaftSentences.appended(event);
      case ENTRIES_TRUNCATED -> RaftSentences.truncated(event);
      case COMMIT_ADVANCED -> say("{self} knows that entries up to {to} are committed");
      case APPLIED -> say("{self} applied entries up to {to}");
      case LOG_COMPACTED -> say("{self} compacted its log, which now begins at entry {first}");
      case SNAPSHOT_SAVED -> say("{self} saved a snapshot up to entry {index}, {bytes:byte}");
      case SNAPSHOT_INSTALLED -> say("{self} installed a snapshot up to entry {index} from {from}");
      case CONFIGURATION_CHANGED ->
          say("{self} knows the voters {voters_list}[ and the learners {learners_list}]");
      case REPLICATOR_MOVED -> say("{self} sends {peer} entry {next} next");

      // Messages
      case RPC_SENT ->
          say("{self} sent {kind} to {to}[, term {detail.term}][, {detail.entries:entry}]")
              + say("[, delayed by {delay_millis} ms]" + LIKE_IT);
      case RPC_RECEIVED -> say("{self} received {kind} from {from}" + LIKE_IT);
      case RPC_ANSWERED -> answered(event.getRpcAnswered());
      case RPC_DROPPED ->
          (event.getRpcDropped().getReply() ? "the reply to " : "")
              + say("{kind} {from} -> {to} was dropped: {rule}" + LIKE_IT);
      case RPC_FAILED -> say("{self}'s {kind} to {to} failed: {reason}" + LIKE_IT);
      case RPC_HELD -> HeldMessageSentences.held(event);
      case RPC_RELEASED -> HeldMessageSentences.released(event);

      // Chunks
      case CHUNK_STARTED -> say("{self} is receiving {id}");
      case CHUNK_STORED -> say("{self} stored {id}, {length:byte}");
      case CHUNK_VERIFIED -> say("{self} verified {id}");
      case REPLICA_CORRUPT -> say("{self}'s copy of {id} is damaged: {reason}");
      case REPLICA_REPAIRED -> say("{self} repaired its copy of {id} from {from}");
      case CHUNK_TRASHED -> say("{self} put {id} into its trash: {reason}");
      case CHUNK_DELETED -> say("{self} deleted {id}");

      // The namespace
      case FILE_COMMITTED ->
          say(APPLIED + "{path} has {length:byte} in {chunks:chunk}")
              + (event.getFileCommitted().getVersion() > 1 ? say(", version {version}") : "");
      case FILE_REMOVED -> say(APPLIED + "{path} was removed, {files:file}");
      case FILE_RENAMED -> say(APPLIED + "{from} is now {to}");
      case SESSION_OPENED -> say("{self} opened session {session} for {client}");
      case SESSION_EXPIRED -> say("{self} ended session {session}"); // expired, or closed
      case REPLICATION_COUNTED ->
          say("{self} counted {files:file} in {chunks:chunk}, ")
              + say("{under_replicated} with too few copies");

      // Members
      case PEER_SUSPECTED -> say(SILENCE + " and suspects it");
      case PEER_DEAD -> say(SILENCE + " and considers it dead");
      case PEER_ALIVE ->
          say("{self} hears {peer} ")
              + (event.getPeerAlive().getAgain() ? "again" : "for the first time");
      case NODE_JUDGED -> slowNode(event.getNodeJudged());
      case MEMBER_REGISTERED -> say(MEMBER + "is registered after its start number {incarnation}");
      case MEMBER_ADMITTED -> say(MEMBER + "may join, in {zone}" + FORGOTTEN);
      case MEMBER_RETIRED -> say(MEMBER + "is no longer a member" + FORGOTTEN);
      case NODE_LEFT -> say("{node} left the cluster");

      // Repair
      case REPAIR_QUEUED -> say("{id} has {copies} of {wanted:copy} and is being repaired");
      case REPAIR_DONE ->
          event.getRepairDone().getFrom().isEmpty()
              ? say("{id} is intact on {to}")
              : say("{id} was copied from {from} to {to}");
      case REPAIR_PROGRESS -> progress(event.getRepairProgress().getWork());
      case SCRUB_PROGRESS ->
          progress(event.getScrubProgress().getWork()) + say(", {work.problems} damaged");
      case REPAIR_AWAITS -> gracePeriod(event.getRepairAwaits());
      case ORPHANS_COUNTED -> say("{self} has {chunks:chunk} that no file refers to");
      case DRAINING_SET ->
          event.getDrainingSet().getOn()
              ? say(APPLIED + "{node} is draining and gets no new chunks")
              : say(APPLIED + "{node} is no longer draining");
      case NODE_DRAINED -> say("nothing depends on {node} any more: it may be removed");
      case GARBAGE_MARKED -> say(APPLIED + "{chunks:chunk} marked as garbage");
      case REPLICAS_REPLACED -> say(APPLIED + "{id} is on {replicas_list}");
      case CHUNK_LOST -> say("{id} is lost: its copies on {nodes_list} are all damaged");

      // Faults
      case FAULT_SET -> FaultSentences.set(event.getFaultSet());
      case FAULT_CLEARED -> FaultSentences.cleared(event.getFaultCleared());
      case ORDERS_OBEYED ->
          (event.getNode().equals("lab") ? "the lab published" : say("{self} uses"))
              + say(" version {version} of the faults");
      case POWER_LOST ->
          say("{node} lost power, and with it changes to {files:file} and {names:name}");
      case BYTES_FLIPPED ->
          (event.getBytesFlipped().getGone() ? "the lab removed " : "the lab flipped ")
              + say("{bytes:byte} of {node}/{file} at offset {offset}");
      case DISK_FAILED -> say("the disk of {self} failed at {file}: {problem}");
      case QUARANTINED -> say("{self} refuses to serve, it cannot trust its {what}: {reason}");

      // The lab's client
      case OPERATION_INVOKED -> say(OPERATION + "began");
      case OPERATION_OK -> say(OPERATION + "succeeded");
      case OPERATION_FAILED -> say(OPERATION + "did not happen[: {failure.message}]");
      case OPERATION_UNKNOWN -> say(OPERATION + "may have happened[: {failure.message}]");

      // Observation
      case INVARIANT_JUDGED ->
          event.getInvariantJudged().getBroken()
              ? say("{invariant} is broken: {sentence}")
              : say("{invariant} is watched: {sentence}");
      case NODE_STATE -> say("{self} reported its whole state");
      case EVENTS_LOST -> {
        long lost = event.getEventsLost().getLast() - event.getEventsLost().getFirst() + 1;
        yield "the lab fell behind and missed " + count(lost, "event") + say(" of {self}");
      }
      case KIND_NOT_SET -> say("{self} reported an event that this lab does not know");
    };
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
    return say("{to} answered {self}'s {kind}") + how + took + say(LIKE_IT);
  }

  private static String slowNode(NodeJudged node) {
    String state = node.getSlow() ? "slow and gets no" : "fast again and gets";
    return "%s is %s new chunks: clients waited %s ms, the limit is %s ms"
        .formatted(node.getPeer(), state, node.getP99Micros() / 1000, node.getLimitMicros() / 1000);
  }

  private String progress(Work work) {
    return work.getFinished()
        ? say("{self}: {work.what} is finished, {work.total:chunk}")
        : say("{self}: {work.what}, {work.done} of {work.total:chunk}");
  }

  private String gracePeriod(RepairAwaits wait) {
    if (wait.getNodesCount() == 0) {
      return say("{self}: repair no longer waits for a node");
    }
    String left = (wait.getMillis() + 999) / 1000 + say(" s more before it copies {chunks:chunk}");
    return say("{self}: repair waits for {nodes_list} for ") + left;
  }
}
