// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Writes the JSON of the contract. Its only strings are names of nodes, which need no escapes. */
public final class ContractWriter {
  private ContractWriter() {}

  /** The line that the program reads, without its line end. */
  public static String request(RaftProgram.Request request) {
    return "{\"node\":\""
        + request.node()
        + "\",\"nodes\":[\""
        + String.join("\",\"", request.nodes())
        + "\"],"
        + state(request.state())
        + ",\"input\":"
        + input(request.input())
        + "}";
  }

  /** The line that the program writes. */
  public static String answer(RaftProgram.Answer answer) {
    return answer.messages().stream()
        .map(ProgramMessage::json)
        .collect(Collectors.joining(",", "{" + state(answer.state()) + ",\"messages\":[", "]}"));
  }

  /** The value of the field {@code input}. */
  public static String input(ProgramInput input) {
    ProgramMessage message = input.message();
    return message != null
        ? message.json()
        : "{\"type\":\""
            + input.kind().name().toLowerCase(Locale.ROOT)
            + (input.id() == 0 ? "\"}" : "\",\"id\":" + input.id() + "}");
  }

  private static String state(ProgramState state) {
    StringJoiner log = new StringJoiner(",", "[", "]");
    state
        .log()
        .forEach(entry -> log.add("{\"term\":" + entry.term() + ",\"id\":" + entry.id() + "}"));
    String vote = state.votedFor().isEmpty() ? "null" : '"' + state.votedFor() + '"';
    return "\"saved\":{\"term\":"
        + state.term()
        + ",\"votedFor\":"
        + vote
        + ",\"log\":"
        + log
        + "},\"memory\":"
        + state.memory().json();
  }
}
