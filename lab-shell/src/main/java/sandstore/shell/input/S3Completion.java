package sandstore.shell.input;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.event.EventTimeline;
import sandstore.proto.RequestServed;

/** Completes addresses of S3 and ids of requests. */
final class S3Completion {
  private static final String SCHEME = "s3:/";
  private static final int MAX_REQUESTS = 20;

  /** Tab looks at this many of the latest events. */
  private static final int MAX_EVENTS = 20_000;

  private S3Completion() {}

  /** Buckets, and then keys. It leaves out the names that encode a key. */
  static List<CompletionOffer> objects(FolderListing store, String current) {
    String path = current.startsWith(SCHEME + "/") ? current.substring(SCHEME.length()) : "/";
    boolean buckets = path.lastIndexOf('/') == 0;
    return PathCompletion.under(store, path, "/").stream()
        .filter(offer -> !offer.shown().startsWith("%") && !(buckets && offer.whole()))
        .map(o -> new CompletionOffer(SCHEME + o.value(), o.shown(), o.about(), o.whole()))
        .toList();
  }

  /** The latest requests, newest first. */
  static List<CompletionOffer> requests(EventTimeline events) {
    List<CompletionOffer> offers = new ArrayList<>();
    long last = events.last();
    long first = Math.max(events.first(), last - MAX_EVENTS);
    for (long order = last; order >= first && offers.size() < MAX_REQUESTS; order--) {
      events
          .event(order)
          .filter(e -> e.event().hasRequestServed())
          .ifPresent(e -> offers.add(offer(e.event().getRequestServed())));
    }
    return offers;
  }

  private static CompletionOffer offer(RequestServed request) {
    return CompletionOffer.of(request.getId(), request.getOperation() + " " + request.getStatus());
  }
}
