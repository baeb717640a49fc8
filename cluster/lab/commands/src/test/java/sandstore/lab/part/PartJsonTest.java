// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import com.google.protobuf.TextFormat;
import org.junit.jupiter.api.Test;
import sandstore.fuzz.WrongJson;
import sandstore.wire.GoldenFile;
import sandstore.wire.part.PartKind;
import sandstore.wire.part.ProgramException;

class PartJsonTest {
  @Test
  void eachWrongValueKeepsItsOutcome() {
    String valid =
"""
{"nodes":["node1"],"hedge_after_ms":20,"reason":"near"}\
""";
    var question = PartContract.sample(PartKind.REPLICA_CHOICE);
    GoldenFile.verify(
        "json/part-answer",
        WrongJson.outcomes(
            valid,
            text ->
                TextFormat.printer()
                    .emittingSingleLine(true)
                    .printToString(PartContract.answer(question, text, "mine")),
            ProgramException.class));
  }
}
