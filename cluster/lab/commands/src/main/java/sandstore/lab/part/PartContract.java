// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.protobuf.Message;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import sandstore.lab.part.example.PartJson;
import sandstore.lab.reply.Style;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;
import sandstore.proto.PlacementQuestion;
import sandstore.proto.ReplicaChoiceQuestion;
import sandstore.wire.part.LineProgram;
import sandstore.wire.part.PartKind;
import sandstore.wire.part.ProgramException;
import sandstore.wire.text.English;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Writes a question as a line of JSON, and guards the store against the answer. Pure. */
final class PartContract {
  private static final int MAX_MILLIS = 600_000;
  private static final int MIN_SUSPICION_MILLIS = 50;
  private static final int MAX_REASON_LENGTH = 120;
  private static final int MAX_QUOTED_LENGTH = 60;

  private final JsonNode answer;

  private PartContract(JsonNode answer) {
    this.answer = answer;
  }

  static String line(PartQuestion question) {
    Message fields =
        switch (PartKind.of(question)) {
          case PLACEMENT -> question.getPlacement();
          case DETECTOR -> question.getDetector();
          case REPAIR_ORDER -> question.getRepairOrder();
          case BACKOFF -> question.getBackoff();
          case REPLICA_CHOICE -> question.getReplicaChoice();
        };
    return json(fields).toString();
  }

  /** Unlike protobuf's own JSON, it has each field, and a large number is no text. */
  private static PartJson json(Message message) {
    PartJson object = new PartJson();
    message
        .getDescriptorForType()
        .getFields()
        .forEach(field -> object.with(field.getName(), plain(message.getField(field))));
    return object;
  }

  private static Object plain(Object value) {
    return value instanceof List<?> items
        ? items.stream().map(PartContract::plain).toList()
        : value instanceof Message message ? json(message) : value;
  }

  /** A program must answer this before it decides anything. */
  static PartQuestion sample(PartKind kind) {
    PartQuestion.Builder question = PartQuestion.newBuilder();
    String chunk = "5f0c2a9e41d7b386-0";
    switch (kind) {
      case PLACEMENT -> {
        var placement = question.getPlacementBuilder().setChunk(chunk).setCopies(2);
        IntStream.rangeClosed(1, 3)
            .forEach(i ->
                placement
                    .addNodesBuilder()
                    .setName("node" + i)
                    .setZone("zone" + i)
                    .setChunks(10L + i));
      }
      case DETECTOR ->
          question
              .getDetectorBuilder()
              .setNode("node1")
              .setPeer("node2")
              .addAllGapsMs(List.of(250, 248, 305, 197, 251));
      case REPAIR_ORDER ->
          question
              .getRepairOrderBuilder()
              .setChunk(chunk)
              .setCopies(2)
              .setNeeded(1)
              .setBytes(65_536);
      case BACKOFF -> question.getBackoffBuilder().setFailures(3).setFirstMs(10).setLongestMs(2000);
      case REPLICA_CHOICE -> {
        question
            .getReplicaChoiceBuilder()
            .setChunk(chunk)
            .addReplicasBuilder()
            .setName("node2")
            .addAllRecentMs(List.of(1.2, 0.9));
        question.getReplicaChoiceBuilder().addReplicasBuilder().setName("node1").addRecentMs(20.5);
      }
    }
    return question.build();
  }

  /**
   * Reads an answer.
   *
   * @param program its name, for the claim
   * @throws ProgramException if the store must not use it
   */
  static PartAnswer answer(PartQuestion question, String line, String program) {
    PartContract guard = new PartContract(parse(line));
    PartAnswer.Builder answer =
        PartAnswer.newBuilder().setId(question.getId()).setClaim(program + guard.reason());
    switch (PartKind.of(question)) {
      case PLACEMENT -> {
        PlacementQuestion placement = question.getPlacement();
        answer.addAllNodes(
            guard.nodes(
                placement.getNodesList().stream()
                    .map(PlacementQuestion.Candidate::getName)
                    .toList()));
        require(
            answer.getNodesCount() == placement.getCopies(),
            "has "
                + English.count(answer.getNodesCount(), "node")
                + ", but the question asks for "
                + placement.getCopies());
      }
      case DETECTOR -> {
        answer.setSuspectAfterMs(guard.millis("suspect_after_ms", MIN_SUSPICION_MILLIS));
        answer.setDeadAfterMs(guard.millis("dead_after_ms", answer.getSuspectAfterMs()));
      }
      case REPAIR_ORDER -> answer.setPriority(guard.number("priority") + 0.0); // -0.0 equals 0.0
      case BACKOFF -> answer.setPauseMs(guard.millis("pause_ms", 0));
      case REPLICA_CHOICE -> {
        answer.addAllNodes(
            guard.nodes(
                question.getReplicaChoice().getReplicasList().stream()
                    .map(ReplicaChoiceQuestion.Replica::getName)
                    .toList()));
        if (guard.answer.hasNonNull("hedge_after_ms")) {
          answer.setHedgeAfterMs(guard.millis("hedge_after_ms", 0));
        }
      }
    }
    return answer.build();
  }

  private static JsonNode parse(String line) {
    try {
      JsonNode answer = JsonMapper.shared().readTree(line);
      require(answer.isObject(), "is no JSON object: " + quoted(line));
      return answer;
    } catch (JacksonException e) {
      throw new ProgramException(
          "its answer is not JSON: " + quoted(line) + LineProgram.OUTPUT_ADVICE, List.of());
    }
  }

  private String reason() {
    String reason = answer.path("reason").asString("").strip();
    return reason.isEmpty()
        ? ""
        : ": \"" + Style.sanitize(Ascii.truncate(reason, MAX_REASON_LENGTH, "…")) + "\"";
  }

  private List<String> nodes(List<String> offered) {
    JsonNode nodes = answer.path("nodes");
    require(
        nodes.isArray() && !nodes.isEmpty(),
        "needs \"nodes\": a list of names, such as [\""
            + Iterables.getFirst(offered, "node1")
            + "\"]");
    Set<String> names = new LinkedHashSet<>();
    for (JsonNode node : nodes) {
      require(
          offered.contains(node.asString("")),
          "names "
              + quoted(node.toString())
              + ", but the question offers only "
              + English.and(offered));
      require(names.add(node.asString("")), "names " + node.asString("") + " twice");
    }
    return List.copyOf(names);
  }

  private double number(String field) {
    require(
        answer.path(field).isNumber() && Double.isFinite(answer.path(field).asDouble(Double.NaN)),
        "needs a number in \"" + field + "\"");
    return answer.path(field).asDouble();
  }

  private double millis(String field, double least) {
    double millis = number(field);
    require(
        millis >= least && millis <= MAX_MILLIS,
        "has "
            + quoted(answer.path(field).toString())
            + " in \""
            + field
            + "\", which must be "
            + Math.round(least)
            + " to "
            + MAX_MILLIS);
    return millis;
  }

  private static String quoted(String text) {
    return Ascii.truncate(text, MAX_QUOTED_LENGTH, "…");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new ProgramException("its answer " + otherwise, List.of());
    }
  }
}
