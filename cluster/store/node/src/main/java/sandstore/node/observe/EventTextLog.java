package sandstore.node.observe;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import sandstore.proto.Event;
import sandstore.wire.clock.RealTime;
import sandstore.wire.events.EventSampler;
import sandstore.wire.transport.DaemonThreads;

/**
 * Writes each event as a line into the node's log. The name of the logger is the subject of the
 * event. The level depends on the subject: info for {@code elections}, {@code files}, {@code
 * members}, {@code repair} and {@code disk}; debug for {@code entries}, {@code chunks} and {@code
 * sessions}; trace for {@code calls}. Under load it writes only some lines about files and copied
 * chunks, with the number of skipped ones. Thread-safe.
 */
@RealTime("events must reach the lab during a stop")
public final class EventTextLog implements EventReporter {
  private static final int FILE_LINES_PER_SECOND = 50;
  private static final String PREFIX = "sandstore.story.";

  /** The subject of an event. It follows from the number of the kind in {@code events.proto}. */
  private enum Subject {
    ELECTIONS(0, Level.INFO),
    ENTRIES(40, Level.DEBUG),
    CALLS(60, Level.TRACE),
    CHUNKS(80, Level.DEBUG),
    FILES(100, Level.INFO),
    MEMBERS(120, Level.INFO),
    REPAIR(130, Level.INFO),
    DISK(140, Level.INFO),
    SESSIONS(Integer.MAX_VALUE, Level.DEBUG);

    private final int firstKind;
    private final Level level;
    private final Logger log;

    Subject(int firstKind, Level level) {
      this.firstKind = firstKind;
      this.level = level;
      this.log = LoggerFactory.getLogger(PREFIX + name().toLowerCase(Locale.ROOT));
    }

    static Subject of(Event.KindCase kind) {
      return switch (kind) {
        case ELECTION_TIMER_RESET -> CALLS;
        case SNAPSHOT_SAVED,
            SNAPSHOT_INSTALLED,
            CONFIGURATION_CHANGED,
            IN_SYNC_CHANGED,
            ENTRIES_TRUNCATED ->
            ELECTIONS;
        case REPLICA_CORRUPT, SNAPSHOT_DAMAGED, REPLICA_REPAIRED -> REPAIR;
        case VERSIONS_STORED, QUORUM_COUNTED, TREES_COMPARED -> CHUNKS;
        case CATCH_UP_ADVANCED -> REPAIR;
        case SESSION_OPENED, SESSION_EXPIRED, REPLICATION_COUNTED -> SESSIONS;
        default -> byNumber(kind.getNumber());
      };
    }

    private static Subject byNumber(int kind) {
      Subject last = ELECTIONS;
      for (Subject subject : values()) {
        last = subject.firstKind <= kind ? subject : last;
      }
      return last;
    }
  }

  private final EventReporter next;
  private final Executor loader;
  private final EventSampler<Subject> sampler = new EventSampler<>(TimeUnit.SECONDS.toNanos(1));

  /** The lines that wait for {@link #loadDescriptors}, in order. */
  private final List<Runnable> waiting = new ArrayList<>();

  private boolean hasDescriptors;

  /**
   * @param next gets each event before the line is written
   */
  public EventTextLog(EventReporter next) {
    this(next, task -> new DaemonThreads("descriptors").newThread(task).start());
  }

  EventTextLog(EventReporter next, Executor loader) {
    this.next = next;
    this.loader = loader;
  }

  @Override
  public synchronized void report(Event.Builder event) {
    next.report(event);
    Subject subject = Subject.of(event.getKindCase());
    if (!subject.log.isEnabledForLevel(subject.level)) {
      return;
    }
    int skipped = 0;
    if (subject == Subject.FILES
        || event.hasRepairQueued()
        || event.hasRepairDone()
        || event.hasReplicasReplaced()) {
      skipped = sampler.admit(subject, FILE_LINES_PER_SECOND, System.nanoTime());
    }
    if (skipped >= 0) {
      String more = skipped == 0 ? "" : " (and " + skipped + " like it before)";
      write(subject, event, more);
    }
  }

  private void write(Subject subject, Event.Builder event, String more) {
    String sentence = EventLogLine.of(event);
    Event whole = sentence.isEmpty() ? event.build() : Event.getDefaultInstance();
    Runnable line =
        () ->
            subject
                .log
                .atLevel(subject.level)
                .log((sentence.isEmpty() ? fields(whole) : sentence) + more);
    if (!waiting.isEmpty()) {
      waiting.add(line);
    } else if (hasDescriptors || !sentence.isEmpty()) {
      line.run();
    } else {
      waiting.add(line);
      loader.execute(() -> loadDescriptors(whole));
    }
  }

  /**
   * The first call of {@link #fields} takes a quarter of a second, and seconds on a busy machine.
   * Under the lock of this log or of its caller, it would stop the node's heartbeats for that long.
   */
  private void loadDescriptors(Event first) {
    var _ = fields(first);
    synchronized (this) {
      hasDescriptors = true;
      waiting.forEach(Runnable::run);
      waiting.clear();
    }
  }

  /** For example {@code repair_queued copies: 1 wanted: 3}. Slow, because it uses reflection. */
  private static String fields(Event e) {
    int number = e.getKindCase().getNumber();
    FieldDescriptor field = Event.getDescriptor().findFieldByNumber(number);
    Message kind = (Message) e.getField(field);
    String text = TextFormat.printer().emittingSingleLine(true).printToString(kind);
    return field.getName() + " " + text;
  }
}
