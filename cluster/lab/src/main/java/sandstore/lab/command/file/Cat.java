package sandstore.lab.command.file;

import com.google.auto.service.AutoService;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.Range;
import sandstore.client.StoreClient;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.ReadOptions;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Command(
    name = "cat",
    headerHeading = "Files",
    description = "Shows a file of the store, or a part of it (up to 1 MiB).",
    footer = {
      "  cat /greeting",
      "  cat /all.log --range -1000",
      "  cat /greeting --at node2 --stale"
    })
public final class Cat implements LabCommand {
  private static final long MAX_BYTES = 1 << 20;

  @Parameters(paramLabel = "REMOTE", description = "path in the store")
  private String remote = "";

  @Option(
      names = "--range",
      paramLabel = "FROM-TO",
      converter = ByteRange.class,
      description = "only these bytes, as in 0-99, 1MiB-, or -100 (the last hundred)")
  private Range range = Range.WHOLE;

  @Mixin private ReadOptions options = new ReadOptions();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    String path = RemoteFiles.path(remote);
    StoreClient client = context.cluster().client();
    Call call = options.call(context);
    long length = client.stat(path, call).getInfo().getLength();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    if (!range.equals(Range.WHOLE)) {
      Range shown = new Range(range.offset(), Math.min(range.length(), MAX_BYTES));
      client.getRange(path, shown, bytes, Optional.empty(), call, Progress.NONE);
    } else if (length <= MAX_BYTES) {
      client.get(path, bytes, Optional.empty(), call, Progress.NONE);
    } else {
      throw new UsageException(
          path + " has " + Quantities.bytes(length) + "; cat shows 1 MiB at most",
          "get " + path + ", or a part: cat --range 0-999 " + path);
    }
    String text = bytes.toString(StandardCharsets.UTF_8);
    List<String> lines = text.lines().map(Style::sanitize).toList();
    context.result("cat", Map.of("path", path, "text", text), lines);
  }
}
