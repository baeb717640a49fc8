// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;

/**
 * The parts of a screen that share a card.
 *
 * @param first the index of its first part
 * @param end the index after its last part
 * @param shown the parts of the picture; empty if the picture chooses
 * @param moment the condition that selects a recorded picture
 */
public record CardSpan(
    int first,
    int end,
    List<MarkTemplate> marks,
    Set<CardPicture.Part> shown,
    Optional<NamedCondition> moment,
    Card.Practice practice) {
  /** An expression that has a value exactly when the condition of {@link #moment} is true. */
  public Optional<String> momentExpression() {
    return moment.map(clause -> "(" + clause.condition() + ") ? 'now' : ''");
  }

  /** The expressions that the screen must watch for this card. */
  Stream<String> expressions() {
    return Stream.concat(
        marks.stream().flatMap(mark -> mark.expressions().stream()), momentExpression().stream());
  }
}
