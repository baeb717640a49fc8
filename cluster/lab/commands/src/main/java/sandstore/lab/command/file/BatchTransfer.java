// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import sandstore.client.Progress;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.error.ErrorText;
import sandstore.wire.text.English;

/**
 * Transfers several files, one after the other, and lists those that failed. It stops at a failure
 * that the next file would meet too, such as a lost majority.
 */
final class BatchTransfer {
  private static final int MAX_FAILURES_SHOWN = 15;
  private static final Set<Failure.Code> OF_THE_CLUSTER =
      Set.of(
          Failure.Code.TIMEOUT,
          Failure.Code.NO_LEADER,
          Failure.Code.NOT_LEADER,
          Failure.Code.CANCELLED);

  /** Transfers one file, or makes one folder. */
  interface Step {
    void run(Progress progress) throws IOException, InterruptedException;
  }

  /**
   * {@code put} or {@code get} of several files.
   *
   * @param files those that were transferred
   * @param notTried files that were skipped because the transfer ended early
   * @param to the target folder
   */
  @ResultKind({"put-files", "get-files"})
  record Summary(
      long bytes, List<Failed> failures, int files, int notTried, double seconds, String to) {}

  /**
   * @param outcome {@code failed} or {@code unknown}
   */
  record Failed(String message, String name, String outcome) {}

  private record Item(String name, boolean folder, long bytes, Step step) {}

  private final CommandContext context;
  private final String verb;
  private final List<Item> items = new ArrayList<>();
  private final List<Failed> failures = new ArrayList<>();
  private int files;
  private int tried;
  private int done;
  private long doneBytes;

  /** The verb is {@code put} or {@code get}. */
  BatchTransfer(CommandContext context, String verb) {
    this.context = context;
    this.verb = verb;
  }

  void addFile(String name, long bytes, Step step) {
    files++;
    items.add(new Item(name, false, bytes, step));
  }

  void addFolder(String name, Step step) {
    items.add(new Item(name, true, 0, step));
  }

  /** Adds a file that cannot be transferred. */
  void addRefused(String name, String reason) {
    addFile(
        name,
        0,
        progress -> {
          throw new UsageException(reason);
        });
  }

  /** Runs all steps. It also reports what was done after Ctrl-C or a failure. */
  void run(String destination) throws InterruptedException {
    TransferReport report = new TransferReport(context, verb + " " + English.count(files, "file"));
    long total = items.stream().mapToLong(Item::bytes).sum();
    try {
      for (Item item : items) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        long before = doneBytes;
        transfer(
            item,
            (bytes, ofFile, detail) ->
                report.moved(before + bytes, total, Style.sanitize(item.name())));
      }
    } finally {
      summarize(destination, report.seconds());
    }
    if (!failures.isEmpty()) {
      throw new ExpectationFailedException(
          English.count(failures.size(), "entry was", "entries were")
              + " not copied ("
              + Style.sanitize(failures.get(0).name())
              + (failures.size() > 1 ? " and more" : "")
              + "); all others were");
    }
  }

  private void transfer(Item item, Progress progress) throws InterruptedException {
    tried += item.folder() ? 0 : 1;
    try {
      item.step().run(progress);
      done += item.folder() ? 0 : 1;
      doneBytes += item.bytes();
    } catch (StoreException e) {
      fail(item, e instanceof UnknownOutcome ? "unknown" : "failed", ErrorText.of(e));
      if (e instanceof UnknownOutcome || OF_THE_CLUSTER.contains(e.code())) {
        throw e;
      }
    } catch (IOException | UsageException e) {
      fail(item, "failed", ErrorText.of(e));
    }
  }

  private void fail(Item item, String outcome, String reason) {
    String named = item.name() + ": ";
    String message = reason.startsWith(named) ? reason.substring(named.length()) : reason;
    failures.add(new Failed(message, item.name(), outcome));
  }

  private void summarize(String destination, double seconds) {
    List<String> text = new ArrayList<>();
    failures.stream()
        .limit(MAX_FAILURES_SHOWN)
        .forEach(
            f ->
                text.add(
                    Style.BAD.of(f.outcome() + ": ")
                        + Style.sanitize(f.name() + ": " + f.message())));
    if (failures.size() > MAX_FAILURES_SHOWN) {
      text.add("and " + (failures.size() - MAX_FAILURES_SHOWN) + " more; --json lists all");
    }
    text.add(
        String.format(
            Locale.ROOT,
            "%d of %s -> %s (%s in %.1f s)%s",
            done,
            English.count(files, "file"),
            Style.sanitize(destination),
            ByteSizes.of(doneBytes),
            seconds,
            tried < files ? "; " + (files - tried) + " not tried" : ""));
    context.result(
        verb + "-files",
        new Summary(doneBytes, failures, done, files - tried, seconds, destination),
        text);
  }
}
