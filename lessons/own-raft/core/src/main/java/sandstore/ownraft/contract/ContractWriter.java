// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the JSON of the contract. Its only strings are names of nodes, which need no escapes. */
public final class ContractWriter {
  private static final int LINE_LENGTH = 512;
  private static final int ENTRY_LENGTH = 24;

  private ContractWriter() {}

  /** The line that the program reads, without its line end. */
  public static String request(RaftProgram.Request request) {
    StringBuilder line =
        new StringBuilder(LINE_LENGTH + ENTRY_LENGTH * request.state().log().size());
    line.append("{\"node\":\"").append(request.node()).append("\",\"nodes\":[\"");
    line.append(String.join("\",\"", request.nodes())).append("\"],");
    appendState(request.state(), line);
    return line.append(",\"input\":").append(input(request.input())).append('}').toString();
  }

  /** The line that the program writes. */
  public static String answer(RaftProgram.Answer answer) {
    StringBuilder start = new StringBuilder("{");
    appendState(answer.state(), start);
    return answer.messages().stream()
        .map(ProgramMessage::json)
        .collect(Collectors.joining(",", start + ",\"messages\":[", "]}"));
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

  private static void appendState(ProgramState state, StringBuilder line) {
    line.append("\"saved\":{\"term\":").append(state.term()).append(",\"votedFor\":");
    line.append(state.votedFor().isEmpty() ? "null" : '"' + state.votedFor() + '"');
    line.append(",\"log\":[");
    for (int i = 0; i < state.log().size(); i++) {
      ProgramEntry entry = state.log().get(i);
      line.append(i == 0 ? "{\"term\":" : ",{\"term\":").append(entry.term());
      line.append(",\"id\":").append(entry.id()).append('}');
    }
    line.append("]},\"memory\":").append(state.memory().json());
  }
}
