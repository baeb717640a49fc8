// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.history;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import sandstore.fuzz.WrongJson;
import sandstore.wire.GoldenFile;

class HistoryJsonTest {
  @Test
  void eachWrongValueKeepsItsOutcome() {
    String valid =
"""
{"process":3,"type":"ok","f":"cas","key":"/a","value":[4,"b"],"matched":false,"index":5,"time":10.50}\
""";
    GoldenFile.verify(
        "json/history",
        WrongJson.outcomes(
            valid,
            text -> {
              List<HistoryEntry> read = new ArrayList<>();
              JsonLinesFormat.entries("h", text, read::add);
              return read;
            },
            HistoryException.class));
  }
}
