// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.nemesis;

import org.junit.jupiter.api.Test;
import sandstore.fuzz.WrongJson;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.GoldenFile;

class ScheduleJsonTest {
  @Test
  void eachWrongValueKeepsItsOutcome() {
    String valid =
"""
{"version":1,"seed":7,"topology":"raft","nodes":3,"seconds":9,"nemeses":["kills"],\
"steps":[{"at":1,"lasts":2,"nemesis":"kills","what":"a kill","begin":["kill node1"],"end":[]}]}\
""";
    GoldenFile.verify(
        "json/schedule",
        Schedule.parse(valid).json()
            + WrongJson.outcomes(valid, Schedule::parse, UsageException.class));
  }
}
