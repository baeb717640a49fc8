// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.CallOptions;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.FileInfo;

/** Compares two files in the three ways in which a store can find duplicates. */
@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {LESSON, REMOTE, READ_ONLY},
    options = "--at --timeout")
@Command(
    name = "shared",
    headerHeading = "Files",
    description =
        "Shows how much of the second file three methods of deduplication find in the first.",
    footer = {
      "The methods match whole files, fixed-size blocks, and content-defined chunks. This store",
      "matches only whole files; the other rows show what the other methods could save. The",
      "command reads both files, of at most 1 GiB each, and changes nothing.",
      "",
      "  shared /homework/ada /homework/ben"
    })
public final class SharedCommand implements LabCommand {

  /**
   * @param byContentBytes like {@code fixedBytes}, with content-defined blocks
   * @param fixedBytes for each size, the bytes of the second file that the first also has, with
   *     fixed blocks
   * @param length of the second file
   * @param sizes the block sizes that were tried
   */
  @ResultKind("shared")
  record Overlap(
      List<Long> byContentBytes,
      boolean equal,
      String first,
      List<Long> fixedBytes,
      long length,
      String second,
      List<Integer> sizes) {}

  private static final List<Integer> SIZES = List.of(4 << 10, 64 << 10, 1 << 20, 8 << 20);
  private static final long MAX_BYTES = 1 << 30;

  @Parameters(index = "0", paramLabel = "REMOTE", description = "a file in the store")
  private String first = "";

  @Parameters(index = "1", paramLabel = "REMOTE", description = "another file in the store")
  private String second = "";

  @Mixin private CallOptions options = new CallOptions();

  /** One file, cut in all ways. */
  private static final class Cuts extends OutputStream {
    final Hasher whole = Hashing.sha256().newHasher();
    final List<BlockCutter> fixed =
        SIZES.stream().map(size -> new BlockCutter(size, false)).toList();
    final List<BlockCutter> byContent =
        SIZES.stream().map(size -> new BlockCutter(size, true)).toList();
    long length;

    @Override
    public void write(int b) {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) {
      whole.putBytes(bytes, offset, count);
      Iterables.concat(fixed, byContent).forEach(cutter -> cutter.add(bytes, offset, count));
      length += count;
    }
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    FileInfo one = find(context, first);
    FileInfo other = find(context, second);
    Cuts a = read(context, one);
    Cuts b = read(context, other);
    boolean equal = a.whole.hash().equals(b.whole.hash());
    List<Long> fixed =
        Streams.zip(b.fixed.stream(), a.fixed.stream(), BlockCutter::bytesAlsoIn).toList();
    List<Long> byContent =
        Streams.zip(b.byContent.stream(), a.byContent.stream(), BlockCutter::bytesAlsoIn).toList();
    context.result(
        new Overlap(byContent, equal, one.getPath(), fixed, b.length, other.getPath(), SIZES),
        "how much of %s (%s) is in %s"
            .formatted(
                Style.sanitize(other.getPath()),
                ByteSizes.of(b.length),
                Style.sanitize(one.getPath())),
        row("as a whole file", List.of(equal ? "100 %" : "0 %"))
            + Style.DIM.of("   this store deduplicates only whole files"),
        Style.DIM.of(row("in pieces of", Lists.transform(SIZES, size -> ByteSizes.of(size)))),
        row("fixed blocks", Lists.transform(fixed, bytes -> percent(bytes, b.length))),
        row("cut by content", Lists.transform(byContent, bytes -> percent(bytes, b.length))));
  }

  private FileInfo find(CommandContext context, String typed) throws InterruptedException {
    FileInfo file =
        context
            .client()
            .stat(RemoteFiles.path(context.remote(typed)), options.call(context))
            .getInfo();
    if (file.getFolder() || file.getLength() > MAX_BYTES) {
      throw new UsageException(
          "shared compares files of at most 1 GiB, and "
              + Style.sanitize(file.getPath())
              + (file.getFolder() ? " is a folder" : " is larger"));
    }
    return file;
  }

  private Cuts read(CommandContext context, FileInfo file) throws InterruptedException {
    Cuts cuts = new Cuts();
    context
        .client()
        .get(
            file.getPath(),
            cuts,
            Optional.empty(),
            options.call(context, file.getLength(), false),
            new TransferReport(context, "read " + file.getPath()));
    return cuts;
  }

  private static String row(String name, List<String> cells) {
    return cells.stream()
        .map("%10s"::formatted)
        .collect(Collectors.joining("", TextTable.row("  %-16s", name), ""));
  }

  /** Rounds down, so that 100 % means all. */
  private static String percent(long bytes, long of) {
    return bytes == of
        ? "100 %"
        : bytes == 0 ? "0 %" : BigDecimal.valueOf(1000 * bytes / of, 1) + " %";
  }
}
