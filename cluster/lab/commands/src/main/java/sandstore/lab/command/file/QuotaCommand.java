package sandstore.lab.command.file;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.READ_ONLY;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.client.StoreClient;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.CallOptions;
import sandstore.lab.command.shared.FileFields;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.proto.FileInfo;
import sandstore.proto.Quota;
import sandstore.wire.settings.TopologyFeature;

@AutoService(LabCommand.class)
@Needs(TopologyFeature.NAMESPACE)
@Rights
@Allow(
    to = {LESSON, REMOTE},
    options = "--files --bytes --off --at --timeout")
@Allow(to = READ_ONLY, arguments = 1, options = "--at --timeout")
@Command(
    name = "quota",
    headerHeading = "Files",
    description = "Shows or sets the limits of a folder, including its subfolders.",
    footer = {
      "An operation that would exceed a limit fails. Existing files are never deleted. The byte",
      "limit counts the lengths of the files, regardless of replicas, erasure coding, compression",
      "and shared chunks. An older version counts only with the chunks that no newer version",
      "uses. A limit that you do not name is unchanged.",
      "",
      "  quota /images",
      "  quota /images --files 1000 --bytes 2GiB",
      "  quota /images --off"
    })
public final class QuotaCommand implements LabCommand {
  @Parameters(paramLabel = "REMOTE", description = "a folder of the store")
  private String remote = "";

  @Option(names = "--files", paramLabel = "N", description = "the maximum number of files")
  private @Nullable Long files;

  @Option(
      names = "--bytes",
      paramLabel = "SIZE",
      converter = Quantities.AsSize.class,
      description = "the maximum total size of the files")
  private @Nullable Long bytes;

  @Option(names = "--off", description = "remove both limits")
  private boolean off;

  @Mixin private CallOptions options = new CallOptions();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    String path = RemoteFiles.path(context.remote(remote));
    StoreClient client = context.client();
    Quota.Builder quota = Quota.newBuilder();
    if (files != null) {
      if (files < 0) {
        throw new UsageException(
            "a quota cannot be negative", "quota " + RemoteFiles.typed(path) + " --off removes it");
      }
      quota.setFiles(files);
    }
    if (bytes != null) {
      quota.setBytes(bytes);
    }
    boolean limits = quota.hasFiles() || quota.hasBytes();
    if (off && limits) {
      throw new UsageException(
          "--off removes both limits", "quota " + RemoteFiles.typed(path) + " --off");
    }
    if (quota.hasFiles() != quota.hasBytes()) {
      Quota present = client.stat(path, options.call(context)).getInfo().getQuota();
      quota = present.toBuilder().mergeFrom(quota.build());
    }
    FileInfo info =
        off || limits
            ? client.setQuota(path, quota.build(), options.call(context))
            : client.stat(path, options.call(context)).getInfo();
    if (!info.getFolder()) {
      throw new UsageException(path + " is a file; a quota limits a folder");
    }
    context.result("quota", FileFields.of(info), List.of(RemoteFiles.describe(info)));
  }
}
