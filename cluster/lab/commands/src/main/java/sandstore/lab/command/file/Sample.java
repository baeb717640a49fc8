package sandstore.lab.command.file;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.figures.SampleKind;
import sandstore.lab.output.OutputDraft;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {LESSON, REMOTE},
    options = "--kind")
@Command(
    name = "sample",
    headerHeading = "Files",
    description =
        "Creates a local file for experiments. The same size always gives the same bytes.",
    footer = {"  sample 20MiB", "  sample 300MB big.bin", "  sample 2MiB access.log --kind text"})
public final class Sample implements ImmediateCommand {
  private static final int BLOCK_BYTES = 1 << 16;

  @Parameters(
      index = "0",
      paramLabel = "SIZE",
      converter = Quantities.AsSize.class,
      description = "the size of the file, such as 20MiB")
  private long size;

  @Parameters(
      index = "1",
      paramLabel = "LOCAL",
      arity = "0..1",
      description = "the name of the file; the default is sample.bin")
  private String name = "sample.bin";

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "noise, text or zip (default: noise)")
  private SampleKind kind = SampleKind.NOISE;

  @ResultKind("sample")
  record Made(long length, Path local) {}

  @Override
  public void run(CommandContext context) throws IOException, InterruptedException {
    if (kind == SampleKind.ZIP
        && (size < SampleKind.MIN_ZIP_BYTES || size > SampleKind.MAX_ZIP_BYTES)) {
      throw new UsageException(
          "a sample zip must be between 64 KiB and 256 MiB", "sample 2MiB logs.zip --kind zip");
    }
    Path file = context.sampleFile(name);
    if (!Files.exists(file)) {
      make(context, file);
    } else if (!isThisSample(context, file)) {
      throw new UsageException(
          file + " already exists with different content",
          "give another name: " + lineWithOwnName());
    }
    context.result(new Made(size, file), file + ": " + ByteSizes.of(size));
  }

  /** This command with a file name that no different sample gets. */
  private String lineWithOwnName() {
    String amount =
        size % (1 << 20) == 0
            ? (size >> 20) + "MiB"
            : size % 1024 == 0 ? size / 1024 + "KiB" : size + "B";
    String word = kind.name().toLowerCase(Locale.ROOT);
    return "sample %s %s-%s.bin".formatted(amount, word, amount)
        + (kind == SampleKind.NOISE ? "" : " --kind " + word);
  }

  private void make(CommandContext context, Path file) throws IOException, InterruptedException {
    OutputFile output = OutputFile.of(file, OutputKind.NONE);
    Path folder = Objects.requireNonNull(file.getParent());
    long free = Files.getFileStore(folder).getUsableSpace();
    if (size > free) {
      throw new UsageException(
          "%s do not fit: %s has %s left".formatted(ByteSizes.of(size), folder, ByteSizes.of(free)),
          "make a smaller one: sample 20MiB");
    }
    try (OutputDraft draft = output.open(context::note)) {
      write(context, draft.stream(), file);
      draft.commit();
    }
  }

  /** Whether the file has the bytes that a sample of this size has. */
  private boolean isThisSample(CommandContext context, Path file)
      throws IOException, InterruptedException {
    if (!Files.isRegularFile(file) || Files.size(file) != size) {
      return false;
    }
    HashingOutputStream sample =
        new HashingOutputStream(Hashing.sha256(), OutputStream.nullOutputStream());
    write(context, sample, file);
    return sample.hash().equals(MoreFiles.asByteSource(file).hash(Hashing.sha256()));
  }

  private void write(CommandContext context, OutputStream out, Path file)
      throws IOException, InterruptedException {
    kind.write(
        size,
        out,
        done -> {
          if (done / BLOCK_BYTES % 64 == 0) {
            context.progress("sample " + file.getFileName(), done, size, "bytes", "");
          }
        });
  }
}
