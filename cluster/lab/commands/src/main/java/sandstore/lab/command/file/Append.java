package sandstore.lab.command.file;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.CallOptions;
import sandstore.lab.command.shared.LocalFiles;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.settings.TopologyFeature;

@AutoService(LabCommand.class)
@Needs(TopologyFeature.NAMESPACE)
@Rights(effect = Rights.Effect.WRITES_FILES)
@Allow(
    to = {LESSON, REMOTE},
    options = "--text --at --timeout")
@Command(
    name = "append",
    headerHeading = "Files",
    description = "Appends data to a file of the store, which creates a new version of the file.",
    footer = {
      "Chunks never change, so an append stores the last chunk again, and each kept version has its",
      "own last chunk. To limit that cost, a small file with versions changes to chunks of 64 KiB until",
      "it reaches 8 MiB. For a larger log with versions, choose small chunks: put --chunk-size 64KiB.",
      "",
      "  append --text more /notes",
      "  append part2.log /all.log"
    })
public final class Append implements LabCommand {
  private static final int MAX_ATTEMPTS = 3;
  private static final long COSTLY_REWRITE_BYTES = 1 << 20;

  @Parameters(
      index = "0",
      paramLabel = "LOCAL",
      description = "a local file, or - for standard input (not with --text)")
  private String first = "";

  @Parameters(index = "1", paramLabel = "REMOTE", arity = "0..1", description = "path in the store")
  private @Nullable String second;

  @Option(names = "--text", paramLabel = "STRING", description = "append this text")
  private @Nullable String text;

  @Mixin private CallOptions options = new CallOptions();

  @Override
  public List<String> localNames(CommandSpec parsed) {
    return text == null ? List.of(first) : List.of();
  }

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    context.cluster();
    if (text == null) {
      if (second == null) {
        throw new UsageException(
            "REMOTE is missing", "append LOCAL REMOTE, or append --text STRING REMOTE");
      }
      boolean named = context.remote(second).endsWith("/") && !LocalFiles.isStandardInput(first);
      String name = named ? LocalSource.nameOf(context.local(first)) : "";
      String path = RemoteFiles.target(context.remote(second), name);
      try (LocalSource source = LocalSource.open(context, first)) {
        append(context, source, path);
      }
    } else if (second == null) {
      context.cluster().typedTexts().addAppended(text);
      LocalSource source = LocalSource.of(text.getBytes(StandardCharsets.UTF_8));
      append(context, source, RemoteFiles.path(context.remote(first)));
    } else {
      throw new UsageException("--text needs one path in the store", "append --text more /notes");
    }
  }

  /**
   * The client repeats an attempt by itself if all bytes are in its memory. A longer source is read
   * again here.
   */
  private void append(CommandContext context, LocalSource source, String path)
      throws InterruptedException, IOException {
    TransferReport report = new TransferReport(context, "append " + path);
    Call call = options.call(context, source.length(), false);
    StoreClient client = context.client();
    for (int attempt = 1; ; attempt++) {
      try {
        FileInfo info = client.append(source.stream(), path, call, report);
        long rewritten = report.uploadedBytes() - source.length();
        if (rewritten > Math.max(COSTLY_REWRITE_BYTES, source.length())) {
          context.note(
              "this append rewrote "
                  + ByteSizes.of(rewritten)
                  + " of the file, which takes extra disk space if the folder keeps versions (help append)");
        }
        report.uploaded("append", info, source.remark());
        return;
      } catch (DefiniteFailure e) {
        if (e.code() != Failure.Code.ETAG_MISMATCH || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
