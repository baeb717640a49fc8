package sandstore.lab.command.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import sandstore.client.Progress;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.reply.Style;
import sandstore.proto.FileInfo;

/** Reports the progress of a transfer, at most every 50 ms, and its result. */
final class TransferReport implements Progress {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** For fewer bytes, a rate would measure the operation's latency. */
  private static final long MIN_BYTES_FOR_RATE = 1 << 20;

  private final CommandContext context;
  private final String task;
  private final long started = System.nanoTime();
  private long reported;
  private long moved;
  private OptionalInt copies = OptionalInt.empty();

  TransferReport(CommandContext context, String task) {
    this.context = context;
    this.task = task;
  }

  @Override
  public synchronized void moved(long bytes, long total, String detail) {
    moved = bytes;
    long now = System.nanoTime();
    if (now - reported >= INTERVAL_NANOS || bytes == total) {
      reported = now;
      context.progress(task, bytes, total, "bytes", detail);
    }
  }

  @Override
  public synchronized void stored(int fewest) {
    copies = OptionalInt.of(fewest);
  }

  /**
   * Replies with the stored file, and warns if a chunk has too few copies so far.
   *
   * @param remark of the source; may be empty
   */
  synchronized void uploaded(String kind, FileInfo info, String remark) {
    Map<String, Object> fields = RemoteFiles.fields(info);
    List<String> text = new ArrayList<>();
    text.add(RemoteFiles.describe(info) + " (" + summary() + ")");
    fields.put("seconds", seconds());
    int replicas = context.cluster().spec().replicas();
    copies.ifPresent(c -> fields.put("copies", c));
    if (copies.orElse(replicas) < replicas) {
      String nodes = Quantities.count(copies.getAsInt(), "node", "nodes");
      text.add(
          Style.WARN.of("on " + nodes + " so far, of " + replicas + ": repair makes the others"));
    }
    if (!remark.isEmpty()) {
      text.add(Style.WARN.of(Style.sanitize(remark)));
      fields.put("remark", remark);
    }
    context.result(kind, fields, text);
  }

  double seconds() {
    return (System.nanoTime() - started) / 1e9;
  }

  /** {@code 286 MiB in 2.1 s, 136 MiB/s}; only the time for a small file. */
  synchronized String summary() {
    double seconds = Math.max(0.001, seconds());
    String time = String.format(Locale.ROOT, "%.1f s", seconds);
    String rate = Quantities.bytes(Math.round(moved / seconds)) + "/s";
    String size = Quantities.bytes(moved);
    return moved < MIN_BYTES_FOR_RATE ? time : size + " in " + time + ", " + rate;
  }
}
