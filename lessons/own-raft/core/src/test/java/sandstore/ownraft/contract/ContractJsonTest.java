// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.fuzz.WrongJson;
import sandstore.wire.GoldenFile;
import sandstore.wire.part.ProgramException;

class ContractJsonTest {
  @Test
  void eachWrongValueKeepsItsOutcome() {
    String valid =
"""
{"saved":{"term":1,"votedFor":"node1","log":[{"term":1,"id":7}]},\
"memory":{"role":"leader","commitIndex":0,"matchIndex":{"node2":1},"votes":["node2"]},\
"messages":[{"type":"RequestVoteReply","to":"node2","term":1,"voteGranted":true}]}\
""";
    ContractReader reader = new ContractReader("node1", List.of("node1", "node2", "node3"));
    GoldenFile.verify(
        "json/raft-answer",
        WrongJson.outcomes(
            valid, text -> ContractWriter.answer(reader.answer(text)), ProgramException.class));
  }
}
