package sandstore.lab.eventtext;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.proto.ChunkId;
import sandstore.proto.ElectionStarted;
import sandstore.proto.EntriesTruncated;
import sandstore.proto.Event;
import sandstore.proto.Event.KindCase;
import sandstore.proto.Failure;
import sandstore.proto.FaultSet;
import sandstore.proto.FileCommitted;
import sandstore.proto.LinkRule;
import sandstore.proto.NodeDrained;
import sandstore.proto.NodeExited;
import sandstore.proto.OperationUnknown;
import sandstore.proto.PeerSuspected;
import sandstore.proto.RepairAwaits;
import sandstore.proto.RepairDone;
import sandstore.proto.ReplicaCorrupt;
import sandstore.proto.Role;
import sandstore.proto.RoleChanged;
import sandstore.proto.RpcAnswered;
import sandstore.proto.RpcDetail;
import sandstore.proto.RpcDropped;
import sandstore.proto.RpcSent;
import sandstore.proto.VoteCast;

class EventSentenceTest {
  @Test
  void theSecondRouteOfAChunkIsAttemptTwoAndNamesItsChain() {
    var sent = Event.newBuilder().setNode("client").setPath("/a");
    sent.getChunkSentBuilder()
        .addNodes("node1")
        .addNodes("node3")
        .addNodes("node2")
        .getIdBuilder()
        .setAttempt(1);
    assertThat(EventSentence.of(sent.build()))
        .isEqualTo(
            "client sends chunk 0 of /a (attempt 2) to node1, to be passed on to node3, then node2");
  }

  @Test
  void everyKindHasASentence() {
    for (KindCase kind : KindCase.values()) {
      assertThat(EventSentence.of(blank(kind))).as("%s", kind).isNotBlank().doesNotEndWith(".");
      assertThat(EventImportance.of(blank(kind))).isNotNull();
    }
  }

  /** With every field set, the optional parts of the templates are used too. */
  @Test
  void everyTemplateNamesFieldsThatExist() {
    for (FieldDescriptor kind : Event.getDescriptor().getOneofs().get(0).getFields()) {
      Event.Builder event = on().setNode("node1");
      event.setField(kind, filled(event.newBuilderForField(kind)));

      assertThat(EventSentence.of(event.build())).doesNotContain("{", "}", "[", "]");
    }
    for (Role role : EnumSet.complementOf(EnumSet.of(Role.UNRECOGNIZED))) {
      Event event = on().setRoleChanged(RoleChanged.newBuilder().setRole(role)).build();

      assertThat(EventSentence.of(event)).doesNotContain("{", "}", "[", "]");
    }
  }

  @Test
  void aPathIsNotReadAsATemplate() {
    Event.Builder event = on();
    event.getOperationOkBuilder().setKind("put").setPath("/[{id}]$1").setId(7);

    assertThat(EventSentence.of(event.build())).isEqualTo("put /[{id}]$1 (operation 7) succeeded");
  }

  @Test
  void anOperationHasTheNameThatTheUserKnows() {
    assertThat(List.of("makeFolder", "getRange", "setPolicy", "setQuota", "removeVersions"))
        .map(EventSentence::command)
        .containsExactly("mkdir", "get", "policy", "quota", "remove versions of");
  }

  private static Message filled(Message.Builder message) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      Object value =
          switch (field.getJavaType()) {
            case INT -> 2;
            case LONG -> 2L;
            case DOUBLE -> 2.0;
            case BOOLEAN -> true;
            case STRING -> "node2";
            case MESSAGE -> filled(message.newBuilderForField(field));
            default -> field.getDefaultValue();
          };
      message.setField(field, field.isRepeated() ? List.of(value) : value);
    }
    return message.build();
  }

  /** An event of that kind with nothing in it. */
  private static Event blank(KindCase kind) {
    Event.Builder event = Event.newBuilder().setNode("node1");
    if (kind != KindCase.KIND_NOT_SET) {
      FieldDescriptor field = Event.getDescriptor().findFieldByNumber(kind.getNumber());
      event.setField(field, event.newBuilderForField(field).build());
    }
    return event.build();
  }

  @Test
  void sayWhoDidWhat() {
    List<String> reported = new ArrayList<>();
    for (Event.Builder event : story()) {
      Event e = event.setNode(event.getNode().isEmpty() ? "node2" : event.getNode()).build();
      reported.add(EventImportance.of(e) + ": " + EventSentence.of(e));
    }

    assertThat(String.join("\n", reported))
        .isEqualTo(
            """
            NOTE: node2 heard nothing from node1 for 900 ms and suspects that it is down
            NOTE: node2 starts an election for term 3, on request
            ROUTINE: node2 voted for itself in term 3
            ROUTINE: node2 sent RequestVote to node4, term 3
            ROUTINE: node4 answered node2's RequestVote with yes after 0.8 ms
            NOTE: node2 won the election for term 3
            NOTE: node1 removed (struck out) entries 17..18 from its log: CommitFile /a, Remove /b\u00b7
            ROUTINE: node2 applied entry 19: /a has 20.0 MiB in 3 chunks, version 2
            ROUTINE: the link node1 -> node2 delays messages by 200 +- 50 ms, loses 20 % of messages
            ROUTINE: the reply to AppendEntries node1 -> node2 was dropped: cut node1 -> node2
            LOUD: node2's copy of chunk 3 of upload 00112233aabbccdd is damaged: block 7
            ROUTINE: chunk 3 of upload 00112233aabbccdd was copied from node1 to node4
            ROUTINE: node2: repair waits for node3, node4 for 9 s more before it copies 7 chunks
            NOTE: node2 is drained: no chunk depends on it any more
            ROUTINE: node3 ended: killed by the lab
            LOUD: node3 ended: exit status 3: disk full
            NOTE: put /a (operation 7) may have happened: no answer in time\
            """);
  }

  private static List<Event.Builder> story() {
    return List.of(
        on().setPeerSuspected(PeerSuspected.newBuilder().setPeer("node1").setSilentMillis(900)),
        on().setElectionStarted(ElectionStarted.newBuilder().setTerm(3).setForced(true)),
        on().setVoteCast(VoteCast.newBuilder().setTerm(3).setCandidate("node2")),
        on().setRpcSent(
                RpcSent.newBuilder()
                    .setKind("RequestVote")
                    .setTo("node4")
                    .setDetail(RpcDetail.newBuilder().setTerm(3))),
        on().setRpcAnswered(
                RpcAnswered.newBuilder()
                    .setKind("RequestVote")
                    .setTo("node4")
                    .setTookMicros(830)
                    .setDetail(RpcDetail.newBuilder().setGranted(true))),
        on().setRoleChanged(RoleChanged.newBuilder().setRole(Role.LEADER).setTerm(3)),
        on().setNode("node1")
            .setEntriesTruncated(
                EntriesTruncated.newBuilder()
                    .setFirst(17)
                    .setLast(18)
                    .addOperations("CommitFile /a")
                    .addOperations("Remove /b\u001b")),
        on().setFileCommitted(
                FileCommitted.newBuilder()
                    .setIndex(19)
                    .setPath("/a")
                    .setLength(20 << 20)
                    .setChunks(3)
                    .setVersion(2)),
        on().setFaultSet(
                FaultSet.newBuilder()
                    .setRule(
                        LinkRule.newBuilder()
                            .setFrom("node1")
                            .setTo("node2")
                            .setDelayMillis(200)
                            .setJitterMillis(50)
                            .setLoss(0.2))),
        on().setRpcDropped(
                RpcDropped.newBuilder()
                    .setFrom("node1")
                    .setTo("node2")
                    .setKind("AppendEntries")
                    .setReply(true)
                    .setRule("cut node1 -> node2")),
        on().setReplicaCorrupt(
                ReplicaCorrupt.newBuilder()
                    .setId(ChunkId.newBuilder().setUpload("00112233aabbccdd").setIndex(3))
                    .setReason("block 7")),
        on().setRepairDone(
                RepairDone.newBuilder()
                    .setId(ChunkId.newBuilder().setUpload("00112233aabbccdd").setIndex(3))
                    .setFrom("node1")
                    .setTo("node4")),
        on().setRepairAwaits(
                RepairAwaits.newBuilder()
                    .addNodes("node3")
                    .addNodes("node4")
                    .setChunks(7)
                    .setMillis(8100)),
        on().setNodeDrained(NodeDrained.newBuilder().setNode("node2")),
        exited("killed by the lab").mergeNodeExited(NodeExited.newBuilder().setByLab(true).build()),
        exited("exit status 3: disk full"),
        on().setOperationUnknown(
                OperationUnknown.newBuilder()
                    .setId(7)
                    .setKind("put")
                    .setPath("/a")
                    .setFailure(Failure.newBuilder().setMessage("no answer in time"))));
  }

  private static Event.Builder exited(String cause) {
    return on().setNodeExited(NodeExited.newBuilder().setNode("node3").setCause(cause));
  }

  private static Event.Builder on() {
    return Event.newBuilder();
  }
}
