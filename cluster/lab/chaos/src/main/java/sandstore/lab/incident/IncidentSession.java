package sandstore.lab.incident;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.lab.Lab;
import sandstore.lab.chaos.ChaosSession;
import sandstore.lab.chaos.workload.RunningWorkload;
import sandstore.lab.chaos.workload.Workload;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StoreNames;
import sandstore.lab.event.Subscription;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/** The open incident of one cluster, if there is one. Thread-safe. */
final class IncidentSession implements AutoCloseable {
  private static final String WANTED_PATH = "/on-call";
  private static final String WORKLOAD = "registers";
  private static final int RATE = 20;
  private static final int FILE_BYTES = 1 << 20;

  /**
   * An incident in progress.
   *
   * @param linesBefore how many lines the lab had run when it began
   */
  record Open(Incident incident, String place, long seed, long sinceNanos, long linesBefore) {}

  /** The verdict on an answer. */
  enum Verdict {
    /** None of the events shows what the answer says. */
    NOT_SHOWN,
    WRONG,
    FOUND
  }

  private final Lab lab;
  private final Cluster cluster;
  private @Nullable Open open;
  private volatile @Nullable FileInfo file;
  private volatile @Nullable RunningWorkload load;
  private int wrong;
  private int hints;
  private @Nullable IncidentEvidence evidence;
  private Subscription listener = () -> {};

  private IncidentSession(Lab lab, Cluster cluster) {
    this.lab = lab;
    this.cluster = cluster;
  }

  static IncidentSession on(Lab lab, Cluster cluster) {
    return cluster.resource(IncidentSession.class, c -> new IncidentSession(lab, c));
  }

  synchronized Optional<Open> open() {
    return Optional.ofNullable(open);
  }

  /** Starts the clients, and stores the file that some incidents need. */
  void prepare() throws InterruptedException {
    Workload workload = Workload.CATALOG.named(WORKLOAD);
    load =
        ChaosSession.of(lab, cluster)
            .start(workload, new RunningWorkload.Plan(workload.clients(), RATE, 1));
    if (!replaceOwnFile()) {
      StoreNames.of(cluster)
          .claim(cluster.client(), WANTED_PATH, Call.DEFAULT, path -> store(path, 0));
    }
  }

  /** False if no earlier incident has left a file, or if the user has changed it. */
  private boolean replaceOwnFile() throws InterruptedException {
    FileInfo earlier = file;
    if (earlier == null) {
      return false;
    }
    try {
      store(earlier.getPath(), earlier.getEtag());
      return true;
    } catch (DefiniteFailure e) {
      if (!StoreNames.meansTaken(e)) {
        throw e;
      }
      return false;
    }
  }

  private void store(String path, long ifEtag) throws InterruptedException {
    byte[] content = new byte[FILE_BYTES];
    new Random(1).nextBytes(content);
    var in = new ByteArrayInputStream(content);
    file = cluster.client().put(in, FILE_BYTES, path, ifEtag, Call.DEFAULT, Progress.NONE);
  }

  /** The path of the file that {@link #prepare} has stored. */
  String path() {
    return Objects.requireNonNull(file).getPath();
  }

  /** Stops the clients of the incident. The user's workloads continue. */
  void stopClients() throws InterruptedException {
    RunningWorkload own = load;
    if (own != null && own.running()) {
      ChaosSession.of(lab, cluster).stop(List.of(own));
    }
  }

  private List<String> places(Incident incident) {
    return incident.places(cluster.view()).stream()
        .filter(place -> incident.losesNothing(cluster, place))
        .toList();
  }

  /** Draws an incident and a place, and injects the fault. */
  synchronized void begin(long seed) throws InterruptedException {
    SplittableRandom random = new SplittableRandom(seed);
    List<Incident> possible = new ArrayList<>(Incident.CATALOG.all());
    possible.removeIf(t -> places(t).isEmpty());
    Incident incident = possible.get(random.nextInt(possible.size()));
    begin(incident, seed, random);
  }

  synchronized void begin(Incident incident, long seed, SplittableRandom random)
      throws InterruptedException {
    List<String> places = places(incident);
    if (places.isEmpty()) {
      throw new UsageException("no node is suitable for this incident now", "wait leader != ''");
    }
    String place = places.get(random.nextInt(places.size()));
    IncidentEvidence found = new IncidentEvidence(incident, place, cluster.events().last() + 1);
    evidence = found;
    listener = lab.listen((event, view) -> found.observe(event));
    try {
      incident.inject(cluster, place, path());
    } catch (InterruptedException | RuntimeException | Error e) {
      listener.close();
      cluster.hiddenFaults().reveal(); // a partly injected fault must not stay hidden
      throw e;
    }
    wrong = 0;
    hints = 0;
    open = new Open(incident, place, seed, System.nanoTime(), lab.lineCount());
  }

  /**
   * Judges an answer, and counts it if it is wrong.
   *
   * @throws UsageException if no incident is open
   */
  synchronized Verdict answer(Incident incident, String place, List<Long> because) {
    Open now = requireOpen();
    long nanos = System.nanoTime();
    long millis = System.currentTimeMillis();
    boolean right = incident.name().equals(now.incident().name()) && place.equals(now.place());
    IncidentEvidence earlier = Objects.requireNonNull(evidence);
    // For a wrong answer, the lab cannot know what a dropped event showed.
    boolean shown =
        because.stream()
            .anyMatch(order ->
                cluster
                    .events()
                    .event(order)
                    .map(e -> incident.isShownBy(IncidentTrace.of(e, nanos, millis), place))
                    .orElseGet(() -> !right || earlier.includes(order)));
    if (shown && right) {
      return Verdict.FOUND;
    }
    wrong++;
    return shown ? Verdict.WRONG : Verdict.NOT_SHOWN;
  }

  /** The next hint, or the last one again. Each new one costs points. */
  synchronized String hint() {
    Open now = requireOpen();
    List<String> steps =
        List.of(
            "look for " + now.incident().evidence() + "; events --all shows all events",
            "the fault is " + now.incident().name() + ": " + now.incident().description(),
            "it is at " + now.place() + "; now find an event that shows it");
    hints = Math.min(hints + 1, steps.size());
    return "hint " + hints + " of " + steps.size() + ": " + steps.get(hints - 1);
  }

  Open requireOpen() {
    return open().orElseThrow(() -> new UsageException("no incident is open", "incident start"));
  }

  /** The score for a right answer now. */
  synchronized IncidentScore score() {
    Open now = requireOpen();
    return new IncidentScore(
        lab.lineCount() - now.linesBefore(),
        (System.nanoTime() - now.sinceNanos()) / 1e9,
        wrong,
        hints);
  }

  /** Ends the incident, and reveals the fault. */
  synchronized Open end() throws InterruptedException {
    Open now = requireOpen();
    close();
    cluster.hiddenFaults().reveal();
    return now;
  }

  @Override
  public synchronized void close() throws InterruptedException {
    Open now = open;
    open = null;
    listener.close();
    if (now != null) {
      now.incident().stop();
    }
  }
}
