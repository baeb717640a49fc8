// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.syntax.UsageException;

/**
 * Writes the page and a part of a timeline as one HTML file. A cut keeps the times of the whole
 * run.
 *
 * @param from milliseconds since the first event
 * @param to likewise
 */
public record ReplayFile(EventTimeline timeline, long from, long to, EventRedactor redactor) {
  /**
   * What a file holds.
   *
   * @param from seconds
   * @param to seconds
   * @param earlierGone whether the timeline no longer has the wanted beginning
   */
  public record Written(double from, double to, long bytes, boolean earlierGone) {
    /**
     * Says what is in the file.
     *
     * @param contents whether short typed texts are in it
     */
    public List<String> describe(Path file, boolean contents) {
      return List.of(
          "wrote %s (%s): second %s to %s".formatted(file, ByteSizes.of(bytes), from, to),
          "It has the events, your notes, and the names of files in the store.",
          contents
              ? "The only contents of files in it are short texts from --text; export --no-contents leaves them out."
              : "It has no contents of files.",
          "It has no key, local path, user name or host name.");
    }
  }

  /** Whether the name asks for a replay. */
  public static boolean isNameOf(Path file) {
    return file.toString().matches("(?is).*\\.html?");
  }

  /**
   * Writes the whole file, or nothing.
   *
   * @throws UsageException if the timeline has no such part
   */
  public Written write(OutputFile file) throws IOException {
    FrameHistory history = new FrameHistory(Long.MAX_VALUE);
    FrameWriter writer = new FrameWriter(timeline.originNanos(), history, frame -> {});
    long last = timeline.last();
    long oldest = writer.next(timeline).map(e -> writer.state.millis(e.receivedNanos())).orElse(0L);
    writer.redactStart(redactor);
    long newest = timeline.event(last).map(e -> writer.state.millis(e.receivedNanos())).orElse(0L);
    long begin = Math.max(from, oldest);
    long end = Math.min(to, newest);
    if (begin >= end) {
      throw new UsageException(
          "that time range has no events; nothing was written",
          "the events go from %s s to %s s".formatted(oldest / 1e3, newest / 1e3));
    }
    addEvents(writer, begin, end, last);
    byte[] html = PageDocument.replay(data(writer, history));
    file.write(out -> out.write(html));
    return new Written(begin / 1e3, end / 1e3, html.length, from < oldest);
  }

  private void addEvents(FrameWriter writer, long begin, long end, long last) {
    readUntil(writer, begin - 1, last, writer::skip);
    writer.writeAt(timeline.originNanos() + begin * 1_000_000);
    LoadForecast load = new LoadForecast(timeline, timeline.originNanos() + end * 1_000_000);
    readUntil(
        writer,
        end,
        last,
        event -> {
          load.lastsUntil(event).ifPresent(writer::expectLoad);
          if (event.event().hasNoteAdded() && pinnedAt(writer, event) < begin) {
            writer.skip(event);
          } else {
            writer.add(event);
          }
        });
    writer.writeAt(timeline.originNanos() + end * 1_000_000);
    for (long order = writer.order() + 1; order <= last; order++) {
      timeline
          .event(order)
          .filter(e ->
              e.event().hasNoteAdded()
                  && pinnedAt(writer, e) >= begin
                  && pinnedAt(writer, e) <= end)
          .ifPresent(e -> writer.marks.add(redactor.redact(e).event(), pinnedAt(writer, e)));
    }
  }

  private static long pinnedAt(FrameWriter writer, LabEvent note) {
    return writer.state.millis(note.event().getNoteAdded().getNanos());
  }

  private void readUntil(FrameWriter writer, long millis, long last, Consumer<LabEvent> action) {
    while (writer.order() < last) {
      LabEvent event = writer.next(timeline).orElse(null);
      if (event != null) {
        if (writer.state.millis(event.receivedNanos()) > millis) {
          return;
        }
        action.accept(redactor.redact(event));
      }
    }
  }

  /** Lines of Base64: an index with the marks, then each segment. */
  static String data(FrameWriter writer, FrameHistory history) {
    List<FrameHistory.Segment> segments = history.all();
    Map<String, Object> index = writer.whole();
    index.put("view", Map.of());
    index.put("segments", segments.stream().map(s -> Map.of("n", s.n(), "t", s.t())).toList());
    return Stream.concat(
            Stream.of(PageJson.gzip(PageJson.line(index))),
            segments.stream().map(s -> s.gzip().toByteArray()))
        .map(Base64.getEncoder()::encodeToString)
        .collect(Collectors.joining("\n"));
  }
}
