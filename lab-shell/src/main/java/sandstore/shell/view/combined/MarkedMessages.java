// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.shell.view.sequence.SequenceMarks;
import sandstore.shell.view.sequence.SequenceRow;

/** The marks of a card on the rows of the sequence diagram, and on the rows of faulty links. */
final class MarkedMessages {
  private final IdentityHashMap<SequenceRow, List<CardMark>> marks = new IdentityHashMap<>();

  MarkedMessages(PictureContent content, List<SequenceRow> links) {
    for (CardMark.OfMessage mark : content.marks().ofKind(CardMark.OfMessage.class).toList()) {
      SequenceMarks.of(content.sequence(), mark, awaitsNewMessage(content))
          .forEach(row -> add(row, mark));
      links.stream()
          .filter(row -> row.passes(mark.from(), mark.to()) || row.passes(mark.to(), mark.from()))
          .forEach(row -> add(row, mark));
    }
    for (CardMark.OfFile mark : content.marks().filesIn(CardPicture.Part.MESSAGES)) {
      SequenceMarks.of(content.sequence(), mark).forEach(row -> add(row, mark));
    }
  }

  private void add(SequenceRow row, CardMark mark) {
    marks.computeIfAbsent(row, unused -> new ArrayList<>()).add(mark);
  }

  private static boolean awaitsNewMessage(PictureContent content) {
    return content.card().kind() == Card.Kind.TASK
        && !content.view().heldMessages().rules().isEmpty()
        && content.card().checklist().stream()
            .limit(1)
            .anyMatch(tick -> tick.state() == Card.TickState.OPEN);
  }

  List<CardMark> on(SequenceRow row) {
    return marks.getOrDefault(row, List.of());
  }

  boolean has(SequenceRow row) {
    return marks.containsKey(row);
  }

  boolean isEmpty() {
    return marks.isEmpty();
  }
}
