// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.attach;

import com.google.common.base.Enums;
import java.util.Optional;
import java.util.stream.Collectors;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardMark;
import sandstore.lab.card.CardPicture;
import sandstore.lab.card.CardPosition;
import sandstore.proto.SheetCard;
import sandstore.proto.SheetPicture;
import sandstore.proto.SheetPiece;

/**
 * Converts a card to a message and back. It leaves out the votes of a class, which only the lab's
 * own page draws. Pure.
 */
final class CardCodec {
  private static final String NUMBER = "NUMBER";

  private CardCodec() {}

  static SheetPicture of(Card card) {
    SheetPicture.Builder sheet =
        SheetPicture.newBuilder()
            .setName(card.where().name())
            .setPlace(card.where().place())
            .setStatus(card.where().status().name())
            .setTitle(card.title())
            .setEarlier(card.earlier())
            .setFocus(card.picture().focus().map(CardPicture.Part::word).orElse("none"))
            .setView(card.picture().view())
            .setSuggests(card.suggestion());
    return (card.isEmpty() ? sheet : sheet.setCard(details(card))).build();
  }

  private static SheetCard details(Card card) {
    SheetCard.Builder sent =
        SheetCard.newBuilder()
            .setKind(card.kind().name())
            .setNumber(card.number())
            .setCount(card.count())
            .setText(card.text())
            .setNotice(card.notice())
            .setMoment(card.picture().moment())
            .setPractice(card.practice().name())
            .setBack(card.back())
            .setOnward(card.onward())
            .addAllActions(card.actions())
            .setPresented(card.presented());
    card.choices().forEach(choice -> sent.addChoices(piece(choice.letter(), choice.text())));
    card.choices().stream()
        .filter(Card.Option::chosen)
        .forEach(choice -> sent.setChosen(choice.letter()));
    card.field()
        .ifPresent(field ->
            sent.setAnswerField(piece(field.takesNumber() ? NUMBER : "SENTENCE", field.unit())));
    card.checklist().forEach(tick -> sent.addChecklist(piece(tick.state().name(), tick.label())));
    card.verdict()
        .ifPresent(verdict ->
            sent.setVerdict(piece(verdict.ruling().name(), verdict.headline()))
                .setEvidence(verdict.evidence()));
    card.picture().parts().forEach(part -> sent.addParts(part.word()));
    card.picture().marks().forEach(mark -> sent.addMarks(mark.words()));
    card.picture().sketch().ifPresent(sketch -> sent.setSketch(SketchCodec.encode(sketch)));
    return sent.build();
  }

  private static SheetPiece piece(String kind, String text) {
    return SheetPiece.newBuilder().setKind(kind).setText(text).build();
  }

  static Card card(SheetPicture sheet) {
    SheetCard sent = sheet.getCard();
    Card.Builder card =
        Card.builder(named(sent.getKind(), Card.Kind.TEXT))
            .where(
                new CardPosition(
                    sheet.getName(),
                    sheet.getPlace(),
                    named(sheet.getStatus(), CardPosition.Status.SHOWN)))
            .title(sheet.getTitle())
            .number(sent.getNumber())
            .count(sent.getCount())
            .text(sent.getText())
            .choices(
                sent.getChoicesList().stream()
                    .map(choice ->
                        new Card.Option(
                            choice.getKind(),
                            choice.getText(),
                            choice.getKind().equals(sent.getChosen())))
                    .toList())
            .checklist(
                sent.getChecklistList().stream()
                    .map(tick ->
                        new Card.Tick(named(tick.getKind(), Card.TickState.OPEN), tick.getText()))
                    .toList())
            .notice(sent.getNotice())
            .suggestion(sheet.getSuggests())
            .picture(picture(sheet, sent))
            .practice(named(sent.getPractice(), Card.Practice.NONE))
            .earlier(sheet.getEarlier())
            .back(sent.getBack())
            .onward(sent.getOnward())
            .actions(sent.getActionsList())
            .presented(sent.getPresented());
    if (sent.hasAnswerField()) {
      SheetPiece field = sent.getAnswerField();
      card.field(
          Optional.of(new Card.AnswerField(field.getKind().equals(NUMBER), field.getText())));
    }
    if (sent.hasVerdict()) {
      card.verdict(
          new Card.Judgement(
              named(sent.getVerdict().getKind(), Card.Ruling.UNGRADED),
              sent.getVerdict().getText(),
              sent.getEvidence()));
    }
    return card.build();
  }

  private static CardPicture picture(SheetPicture sheet, SheetCard sent) {
    return new CardPicture(
        sheet.getView(),
        sent.getPartsList().stream()
            .flatMap(word -> CardPicture.Part.named(word).stream())
            .collect(Collectors.toSet()),
        CardPicture.Part.named(sheet.getFocus()),
        sent.getMarksList().stream().flatMap(words -> CardMark.parse(words).stream()).toList(),
        sent.getMoment(),
        sent.hasSketch() ? Optional.of(SketchCodec.decode(sent.getSketch())) : Optional.empty());
  }

  /** The message of an empty card has no names. */
  private static <E extends Enum<E>> E named(String name, E neutral) {
    return Enums.getIfPresent(neutral.getDeclaringClass(), name).or(neutral);
  }
}
