// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.RpcHeld;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Sign;
import sandstore.shell.view.sequence.Causality;
import sandstore.shell.view.sequence.Causality.Relation;
import sandstore.shell.view.sequence.LinkRows;
import sandstore.shell.view.sequence.SequenceRow;

/** Collects the {@link Details} of the selected message or link. */
record MessageDetails(PictureContent content) {
  private static final int REACH = 5_000;
  private static final int NEAREST = 2;

  Details of(Selection selection) {
    if (selection instanceof Selection.OfLink link) {
      return Details.of(
          "link",
          LinkRows.row(content.view(), link).sentence()
              + ". The arrow keys select the other links.");
    }
    Optional<SequenceRow> found = content.sequence().find(selection);
    if (found.isEmpty()) {
      return Details.of(
          "message",
          selection instanceof Selection.OfMessage message
              ? PictureNews.ofEvent(content.moment(), message.order())
              : "This message is no longer on its way.");
    }
    SequenceRow row = found.get();
    List<String> sentences = new ArrayList<>(List.of(heldReason(selection).orElse(row.sentence())));
    List<SequenceRow> past = content.sequence().past();
    content
        .causality()
        .ifPresent(links -> {
          nearest(Lists.reverse(past), links, Relation.CAUSE)
              .ifPresent(causes -> sentences.add(Sign.CAUSE.before("after " + causes)));
          nearest(past, links, Relation.EFFECT)
              .ifPresent(effects -> sentences.add(Sign.EFFECT.before("before " + effects)));
        });
    return new Details(row.isArrow() ? "message" : "event", List.of(), sentences);
  }

  /** Names the first rows of one relation, and counts the others. */
  private static Optional<String> nearest(
      List<SequenceRow> rows, Causality links, Relation relation) {
    List<SequenceRow> related = rows.stream().filter(row -> links.of(row) == relation).toList();
    String first =
        related.stream().limit(NEAREST).map(MessageDetails::name).collect(Collectors.joining("; "));
    return related.isEmpty()
        ? Optional.empty()
        : Optional.of(
            first + (related.size() > NEAREST ? "; " + (related.size() - NEAREST) + " more" : ""));
  }

  private static String name(SequenceRow row) {
    String words = row.kind() == SequenceRow.Kind.REPLY ? row.first().word() : row.label();
    return row.first().from() + ": " + words;
  }

  /** Why a held reply says what it says. */
  private Optional<String> heldReason(Selection selection) {
    return selection instanceof Selection.OfHeld chosen
        ? content
            .view()
            .heldMessages()
            .held(chosen.id())
            .map(Held::message)
            .filter(reply -> reply.getReply() && reply.getId() != 0)
            .flatMap(this::reason)
        : Optional.empty();
  }

  private Optional<String> reason(RpcHeld reply) {
    return content
        .moment()
        .newest(
            1,
            REACH,
            at ->
                at.event().getRuleApplied().getId() == reply.getId()
                    && at.event().getRuleApplied().getPeer().equals(reply.getFrom()))
        .stream()
        .findFirst()
        .map(at -> "Held: " + EventSentence.of(at.event()));
  }
}
