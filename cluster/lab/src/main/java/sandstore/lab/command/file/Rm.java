package sandstore.lab.command.file;

import com.google.auto.service.AutoService;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.command.shared.CallOptions;
import sandstore.lab.command.shared.RemoteFiles;

@AutoService(LabCommand.class)
@Command(
    name = "rm",
    headerHeading = "Files",
    description = "Removes a file or an empty folder of the store.",
    footer = {"  rm /big.iso", "  rm -r /images"})
public final class Rm implements LabCommand {
  @Parameters(paramLabel = "REMOTE", description = "path in the store")
  private String remote = "";

  @Option(
      names = {"-r", "--recursive"},
      description = "remove a folder with all that is in it")
  private boolean recursive;

  @Mixin private CallOptions options = new CallOptions();

  @Override
  public void run(CommandContext context) throws InterruptedException {
    String path = RemoteFiles.path(remote);
    context.cluster().client().remove(path, recursive, options.call(context));
    context.result("rm", Map.of("path", path), "removed " + path);
  }
}
