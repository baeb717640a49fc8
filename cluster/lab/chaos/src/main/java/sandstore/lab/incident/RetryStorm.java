package sandstore.lab.incident;

import com.google.auto.service.AutoService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.client.Call;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.lab.view.ClusterView;
import sandstore.proto.RpcReceived;
import sandstore.wire.StoreException;
import sandstore.wire.transport.DaemonThreads;

/** Clients time out early and retry at once. */
@AutoService(Incident.class)
public final class RetryStorm extends Incident {
  private static final String PLACE = "client";
  private static final int CLIENTS = 12;
  private static final Call SHORT_CALL = new Call(Optional.empty(), Duration.ofMillis(40), false);

  /** Under load, a node reports similar calls as one event. This many of them show a storm. */
  private static final int MIN_SIMILAR_CALLS = 5;

  private final List<Thread> threads = new ArrayList<>();
  private @Nullable UnrecordedClient sharedClient;

  public RetryStorm() {
    super(
        "retry-storm",
        "clients that time out early and retry at once",
        "an event at a node that stands for many similar client requests");
  }

  @Override
  List<String> places(ClusterView view) {
    return List.of(PLACE);
  }

  @Override
  boolean isShownBy(IncidentTrace trace, String place) {
    RpcReceived received = trace.event().getRpcReceived();
    return place.equals(PLACE)
        && received.getFrom().equals(PLACE)
        && received.getLikeIt() >= MIN_SIMILAR_CALLS;
  }

  @Override
  void inject(Cluster cluster, String place, String file) {
    UnrecordedClient connection = cluster.openClient(PLACE);
    sharedClient = connection;
    for (int i = 0; i < CLIENTS; i++) {
      threads.add(
          new DaemonThreads("retrying-client-" + i).newThread(() -> storm(connection, file)));
    }
    threads.forEach(Thread::start);
  }

  @Override
  void stop() throws InterruptedException {
    threads.forEach(Thread::interrupt);
    for (Thread thread : threads) {
      thread.join();
    }
    if (sharedClient != null) {
      sharedClient.close();
    }
  }

  private static void storm(UnrecordedClient connection, String file) {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        connection.client().stat(file, SHORT_CALL);
      } catch (StoreException e) {
        continue; // no backoff, on purpose
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  @Override
  String explain(String place) {
    return CLIENTS
        + " clients timed out after "
        + SHORT_CALL.timeout().toMillis()
        + " ms, and retried";
  }
}
