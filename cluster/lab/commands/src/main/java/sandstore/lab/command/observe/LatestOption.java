package sandstore.lab.command.observe;

import com.google.common.collect.EvictingQueue;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Option;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.proto.Event;

/** How many of the latest events a command shows. */
final class LatestOption {

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "how many of the latest to show (default: ${DEFAULT-VALUE})")
  private int limit = 30;

  /**
   * The latest events that match.
   *
   * @param events oldest first
   * @param upTo the number of the newest event in the log, whether it matches or not
   * @param dropped says that the list may lack events; empty if it is complete
   */
  record Found(List<LabEvent> events, long upTo, Optional<String> dropped) {}

  /**
   * @param filter called once for every event that is still in the log, oldest first
   */
  Found in(EventLog log, Predicate<LabEvent> filter) {
    EventTimeline timeline = log.snapshot();
    EvictingQueue<LabEvent> latest = EvictingQueue.create(limit);
    timeline.available().filter(filter).forEachOrdered(latest::add);
    long dropped =
        Arrays.stream(Event.KindCase.values()).mapToLong(timeline::droppedUpTo).max().orElse(0);
    long listedFrom =
        latest.isEmpty() || latest.size() < limit
            ? 0
            : Objects.requireNonNull(latest.peek()).order();
    return new Found(
        List.copyOf(latest),
        timeline.last(),
        dropped > listedFrom
            ? Optional.of(
                "up to e"
                    + dropped
                    + ", the lab has dropped events of frequent kinds; record FILE --follow keeps all")
            : Optional.empty());
  }
}
