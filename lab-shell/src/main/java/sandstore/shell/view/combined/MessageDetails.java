// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.Optional;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.HeldMessagesView.Held;
import sandstore.proto.Event;
import sandstore.proto.RpcHeld;
import sandstore.shell.view.Selection;
import sandstore.shell.view.network.MessageRow;
import sandstore.shell.view.network.MessageRows;

/** Collects the {@link Details} of the selected message or link. */
record MessageDetails(PictureContent content) {
  private static final int REACH = 5_000;

  Details of(Selection selection) {
    if (selection instanceof Selection.OfLink link) {
      return Details.of(
          "link",
          MessageRows.link(content.view(), link).sentence()
              + ". The arrow keys select the other links.");
    }
    return Details.of("message", reason(selection).orElseGet(() -> describe(selection)));
  }

  /**
   * Why a held reply says what it says, or why a request that has left the picture got its answer.
   */
  private Optional<String> reason(Selection selection) {
    if (selection instanceof Selection.OfHeld chosen) {
      return content
          .view()
          .heldMessages()
          .held(chosen.id())
          .map(Held::message)
          .filter(RpcHeld::getReply)
          .flatMap(reply -> reason(reply.getFrom(), reply.getId()))
          .map(reason -> "Held: " + reason);
    }
    if (selection instanceof Selection.OfMessage message
        && content.messages().stream().noneMatch(row -> row.id().equals(selection))) {
      return content
          .moment()
          .timeline()
          .event(message.order())
          .map(LabEvent::event)
          .filter(Event::hasRpcSent)
          .flatMap(sent -> reason(sent.getNode(), sent.getRpcSent().getId()));
    }
    return Optional.empty();
  }

  private Optional<String> reason(String caller, long id) {
    return content
        .moment()
        .newest(
            1,
            REACH,
            at ->
                id != 0
                    && at.event().getRuleApplied().getId() == id
                    && at.event().getRuleApplied().getPeer().equals(caller))
        .stream()
        .findFirst()
        .map(at -> EventSentence.of(at.event()));
  }

  private String describe(Selection selection) {
    return content.messages().stream()
        .filter(row -> row.id().equals(selection))
        .findFirst()
        .map(MessageRow::sentence)
        .orElseGet(
            () ->
                selection instanceof Selection.OfMessage message
                    ? PictureNews.ofEvent(content.moment(), message.order())
                    : "This message is no longer on its way.");
  }
}
