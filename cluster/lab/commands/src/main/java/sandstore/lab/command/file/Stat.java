package sandstore.lab.command.file;

import com.google.auto.service.AutoService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import sandstore.client.StoreClient;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.ReadOptions;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.command.shared.StorageText;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.FileInfo;
import sandstore.proto.ReadStamp;
import sandstore.proto.StatResponse;
import sandstore.wire.chunk.StoragePolicy;

@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.ANY_KEY)
@Command(
    name = "stat",
    headerHeading = "Files",
    description = "Shows the metadata of a file or folder.",
    footer = {
      "  stat /big.iso",
      "  stat /big.iso --at node3 --stale",
      "",
      "Related words: metadata, size, properties, details."
    })
public final class Stat implements LabCommand {
  @Parameters(paramLabel = "REMOTE", description = "path in the store")
  private String remote = "";

  @Mixin private ReadOptions options = new ReadOptions();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    StoreClient client = context.cluster().client();
    StatResponse answer =
        client.stat(RemoteFiles.path(context.remote(remote)), options.call(context));
    FileInfo info = answer.getInfo();
    ReadStamp stamp = answer.getStamp();
    Map<String, Object> fields = RemoteFiles.fields(info);
    List<String> text = new ArrayList<>();
    text.add(RemoteFiles.describe(info));
    if (!info.getFolder()) {
      Instant modified = Instant.ofEpochMilli(info.getModifiedMillis());
      String chunkSize = ByteSizes.of(info.getChunkSize());
      text.add("etag " + info.getEtag() + ", modified " + modified + ", chunks of " + chunkSize);
      if (info.hasPolicy()) {
        StoragePolicy policy = StoragePolicy.of(info.getPolicy());
        text.add("storage policy: " + StorageText.describe(policy, context.cluster().spec()));
        fields.put("policy", StorageText.fields(policy, context.cluster().spec()));
      }
      if (!info.getSha256().isEmpty()) {
        text.add("sha256 " + fields.get("sha256"));
      }
    }
    text.add(
        stamp.getStale()
            ? RemoteFiles.staleness(stamp)
            : "answered by " + stamp.getNode() + " as of entry " + stamp.getAppliedIndex());
    fields.put("node", stamp.getNode());
    fields.put("appliedIndex", stamp.getAppliedIndex());
    fields.put("stale", stamp.getStale());
    context.result("stat", fields, text);
  }
}
