// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.attach;

import java.util.List;
import sandstore.lab.card.CardSketch;
import sandstore.proto.SheetSketch;

/** Converts the sketch of a card to a message and back. Pure. */
final class SketchCodec {
  private SketchCodec() {}

  static SheetSketch encode(CardSketch sketch) {
    SheetSketch.Builder sent =
        SheetSketch.newBuilder()
            .setYou(encode(sketch.you()))
            .setOther(encode(sketch.other()))
            .setDescription(sketch.description());
    for (CardSketch.Exchange message : sketch.messages()) {
      sent.addMessages(
          SheetSketch.Exchange.newBuilder()
              .setIncoming(message.incoming())
              .setLabel(message.label())
              .setDetail(message.detail()));
    }
    for (CardSketch.LogStrip log : sketch.logs()) {
      sent.addLogs(
          SheetSketch.LogStrip.newBuilder()
              .setLabel(log.label())
              .setFirst(log.first())
              .addAllTerms(log.terms())
              .setCommitted(log.committed()));
    }
    return sent.build();
  }

  private static SheetSketch.Actor encode(CardSketch.Actor actor) {
    return SheetSketch.Actor.newBuilder()
        .setName(actor.name())
        .setRole(actor.role())
        .setTerm(actor.term())
        .addAllFacts(actor.facts())
        .build();
  }

  static CardSketch decode(SheetSketch sent) {
    return new CardSketch(
        decode(sent.getYou()),
        decode(sent.getOther()),
        sent.getMessagesList().stream()
            .map(message ->
                new CardSketch.Exchange(
                    message.getIncoming(), message.getLabel(), message.getDetail()))
            .toList(),
        sent.getLogsList().stream()
            .map(log ->
                new CardSketch.LogStrip(
                    log.getLabel(),
                    log.getFirst(),
                    List.copyOf(log.getTermsList()),
                    log.getCommitted()))
            .toList(),
        sent.getDescription());
  }

  private static CardSketch.Actor decode(SheetSketch.Actor sent) {
    return new CardSketch.Actor(
        sent.getName(), sent.getRole(), sent.getTerm(), List.copyOf(sent.getFactsList()));
  }
}
