// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import sandstore.lab.card.Card;

final class ReleasedCardTest {
  @Test
  void eachCardOfAFrameHasTheReleasedFields() {
    String released =
        "kind title number count text choices checklist tally notice situation suggestion practice"
            + " asks earlier presented back forward help picture";
    assertThat(new CardFields(Card.NONE, Optional.empty(), false, Optional.empty()).toMap())
        .containsKeys(released.split(" ", -1));
  }
}
