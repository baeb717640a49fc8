// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.attach;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.lab.card.Card;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.LabServiceGrpc;
import sandstore.proto.Typed;
import sandstore.proto.WatchRequest;
import sandstore.proto.WatchResponse;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;

/** A short confined session with the lab of another process. Its card is that of its start. */
public final class AttachedConfinedSession implements ConfinedSession {
  private static final long PEEK_SECONDS = 10;

  private final Channels channels;
  private final Card card;

  private AttachedConfinedSession(Channels channels) {
    this.channels = channels;
    card = CardCodec.card(peek(channels).getSheet());
  }

  /**
   * Joins the lab that holds a home now.
   *
   * @throws sandstore.lab.syntax.UsageException if no lab runs there, or it does not answer
   */
  public static ConfinedSession connect(Path home) throws InterruptedException {
    Channels channels;
    try {
      String hint = "start lab in a terminal, with the same --home, and try again";
      String holder =
          LabHome.holder(home)
              .orElseThrow(() -> new UsageException("no lab runs on " + home, hint));
      channels = AttachedLab.openChannels(AttachedLab.awaitAddress(home, holder));
    } catch (IOException e) {
      throw AttachedLab.cannotJoin(home, String.valueOf(e.getMessage()));
    }
    try {
      return new AttachedConfinedSession(channels);
    } catch (StatusRuntimeException e) {
      channels.close();
      boolean rejected = e.getStatus().getCode() == Status.Code.UNAUTHENTICATED;
      throw AttachedLab.cannotJoin(
          home, rejected ? "the lab rejected this token" : RemoteView.NO_ANSWER);
    }
  }

  private static WatchResponse peek(Channels channels) {
    return LabServiceGrpc.newBlockingStub(channels.free(NodeId.LAB))
        .withDeadlineAfter(PEEK_SECONDS, TimeUnit.SECONDS)
        .peek(WatchRequest.getDefaultInstance());
  }

  @Override
  public CommandResult run(String line, boolean readOnly, Consumer<Reply> replies) {
    RemoteCommand command = new RemoteCommand(replies, ConsentDialog.Fixed.UNAVAILABLE);
    command.start(
        LabServiceGrpc.newStub(channels.free(NodeId.LAB))::runConfined,
        Typed.newBuilder().setLine(line).setOnlyLooks(readOnly).build());
    CommandResult result = command.await();
    command.finish();
    return result;
  }

  @Override
  public long lastEvent() {
    try {
      return peek(channels).getOrder();
    } catch (StatusRuntimeException gone) {
      return 0;
    }
  }

  @Override
  public Card card() {
    return card;
  }

  @Override
  public void close() {
    channels.close();
  }
}
