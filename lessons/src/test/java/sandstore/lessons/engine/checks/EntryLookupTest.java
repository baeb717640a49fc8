// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.lab.card.CardMark;
import sandstore.lessons.script.MarkTemplate;
import sandstore.proto.EntriesAppended;
import sandstore.proto.Event;

final class EntryLookupTest {
  @Test
  void aMarkFindsItsEntryAmongOthers() {
    Event appended =
        Event.newBuilder()
            .setEntriesAppended(
                EntriesAppended.newBuilder()
                    .setFirst(4)
                    .addAllOperations(List.of("RegisterNode", "MakeFolder /a", "MakeFolder /ab")))
            .build();
    Function<String, Optional<String>> index =
        path -> EntryLookup.latest(path, Stream.of(appended)).map(String::valueOf);

    assertThat(new MarkTemplate("entry /a on node2", 1).expand(index))
        .map(CardMark::words)
        .containsExactly("entry 5 on node2");
    assertThat(new MarkTemplate("entry /b", 1).expand(index)).isEmpty();
  }
}
