package sandstore.lab.attach;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.Subscription;
import sandstore.lab.reply.Reply;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.StoreContents;
import sandstore.lab.view.ViewCodec;
import sandstore.proto.Picture;
import sandstore.proto.SurveyStamp;
import sandstore.proto.WatchResponse;
import sandstore.wire.transport.PeriodicTask;

/**
 * Streams events to one attached terminal, and never blocks. After a gap, or if the terminal was
 * too slow, it sends a snapshot of the view instead of the missing events.
 */
final class EventStreamCall {
  private static final long POLL_MILLIS = 100;

  private final Lab lab;
  private final ServerCallStreamObserver<WatchResponse> terminal;
  private final List<Subscription> subscriptions = new ArrayList<>();

  /** The number of the newest event that the terminal has. */
  private long last;

  private Card card = Card.NONE;
  private Lab shown;
  private boolean up;
  private boolean lost;
  private SurveyStamp sentSurvey = SurveyStamp.getDefaultInstance();

  EventStreamCall(Lab lab, ServerCallStreamObserver<WatchResponse> terminal) {
    this.lab = lab;
    this.terminal = terminal;
    this.shown = lab.workspaces().front();
  }

  synchronized void start(ScheduledExecutorService clock) {
    terminal.setOnCancelHandler(this::onDisconnect);
    // Subscribe first, to miss no event. onEvent skips those that the snapshot includes.
    subscriptions.add(lab.listen(this::onEvent));
    sendSnapshot(lab.view());
    lab.cluster().ifPresent(cluster -> cluster.survey().skipPause());
    subscriptions.add(lab.addReplyListener(this::onReply));
    var polling =
        PeriodicTask.withFixedDelay(
            clock, this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    subscriptions.add(() -> polling.cancel(false));
  }

  private synchronized void onEvent(LabEvent event, ClusterView after) {
    boolean newCluster = event.order() == 1;
    if (event.order() <= last && !newCluster) {
      return;
    }
    boolean follows = event.order() == last + 1 && !newCluster;
    last = event.order();
    if (!terminal.isReady()) {
      lost = true;
    } else {
      WatchResponse.Builder response = response().setEvent(event.event());
      if (lost || !follows) {
        lost = false;
        response.setPicture(picture(after));
      }
      sentSurvey = after.contents().stamp();
      send(response);
    }
  }

  /** Forwards a reply that belongs to no command. A slow terminal misses it. */
  private synchronized void onReply(Reply reply) {
    if (terminal.isReady()) {
      send(response().setSaid(ReplyCodec.of(reply)));
    }
  }

  /**
   * Finds changes without an event: the cluster is down, a lesson has advanced, or a slow terminal
   * reads again.
   */
  private synchronized void poll() {
    lab.followContents();
    if (terminal.isReady()) {
      Lab front = lab.workspaces().front();
      // The events of the user's cluster do not start again when a lesson ends.
      boolean returned = !front.equals(shown) && front.equals(lab.workspaces().own());
      shown = front;
      if (lost || returned || (lab.cluster().isPresent() && lab.view().order() < last)) {
        sendSnapshot(lab.view());
      } else if (up != lab.cluster().isPresent()) {
        send(response());
      }
      sendCard();
    }
  }

  private void sendCard() {
    Card now = lab.card();
    if (!now.equals(card)) {
      card = now;
      send(response().setSheet(CardCodec.of(now)));
    }
  }

  private void sendSnapshot(ClusterView view) {
    last = view.order();
    lost = false;
    send(response().setPicture(picture(view)));
  }

  private WatchResponse.Builder response() {
    up = lab.cluster().isPresent();
    return WatchResponse.newBuilder().setUp(up).setOrder(last);
  }

  private void send(WatchResponse.Builder response) {
    if (!terminal.isCancelled()) {
      terminal.onNext(response.build());
    }
  }

  private synchronized void onDisconnect() {
    subscriptions.forEach(Subscription::close);
  }

  /**
   * Omits the contents if the terminal has them. Sending them again would keep a slow terminal
   * behind.
   */
  private Picture picture(ClusterView view) {
    boolean known = view.contents().stamp().equals(sentSurvey);
    sentSurvey = view.contents().stamp();
    return known
        ? ViewCodec.of(view.with(StoreContents.NONE)).toBuilder().clearContents().build()
        : ViewCodec.of(view);
  }
}
