package sandstore.lab.command.file;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.auto.service.AutoService;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sandstore.client.Call;
import sandstore.client.Range;
import sandstore.client.StoreClient;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.quorum.RequestOptions;
import sandstore.lab.command.shared.FileFields;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.ReadOptions;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.output.OutputDraft;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.proto.FileInfo;
import sandstore.wire.NodeId;
import sandstore.wire.settings.TopologyFeature;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.READS_FILES)
@Allow(
    to = {LESSON, REMOTE},
    options =
        "--range --from --sha256 --version --recursive --no-target-directory --force --stale --at --timeout --r --w --via --client --sibling")
@Command(
    name = "get",
    headerHeading = "Files",
    description = "Fetches a file from the store, and verifies its checksums.",
    footer = {
      "The local file is created completely or not at all. The client verifies the CRC-32C of",
      "each chunk. It also verifies the SHA-256 of a file of up to 4 MiB, and of a larger file if",
      "you use --sha256.",
      "A whole file replaces a local file, as with cp. A range does not, because that file could be",
      "the original. The exceptions are a file with the same bytes, and a range of the same stored",
      "file that this lab has written since its start.",
      "If get -r fails or is interrupted, its summary gives the command that completes the copy.",
      "",
      "  get /big.iso copy.iso",
      "  get -r /photos",
      "  get /big.iso header --range 0-511",
      "  get /big.iso --from node2",
      "  get /big.iso --sha256",
      "",
      "Related words: download, fetch, retrieve, pull, export, load."
    })
public final class Get implements LabCommand {
  private static final Set<String> STANDARD_OUTPUT = Set.of("-", "/dev/stdout", "/dev/fd/1");

  @Parameters(index = "0", paramLabel = "REMOTE", description = "path in the store")
  private String remote = "";

  @Parameters(
      index = "1",
      paramLabel = "LOCAL",
      arity = "0..1",
      description =
          "a local file or folder; the default is the same name in the local working folder")
  private String local = ".";

  @Needs(TopologyFeature.CHUNKS)
  @Option(
      names = "--range",
      paramLabel = "FROM-TO",
      converter = ByteRange.class,
      description =
          "only this byte range: 0-99 (the first 100 bytes), 1MiB-, or -100 (the last 100)")
  private Range range = Range.WHOLE;

  @Needs(TopologyFeature.CHUNKS)
  @Option(names = "--from", paramLabel = "NODE", description = "read chunks from this node only")
  private @Nullable String from;

  @Needs(TopologyFeature.CHUNKS)
  @Option(names = "--sha256", description = "verify the SHA-256 of a large file, too")
  private boolean hashed;

  @Needs(TopologyFeature.NAMESPACE)
  @Option(
      names = "--version",
      paramLabel = "N",
      converter = Quantities.AsVersion.class,
      description = "an older version; ls --versions lists them")
  private @Nullable Long version;

  @Needs(TopologyFeature.NAMESPACE)
  @Option(
      names = {"-r", "-R", "--recursive"},
      description = "fetch a folder and everything in it")
  private boolean recursive;

  @Needs(TopologyFeature.NAMESPACE)
  @Option(
      names = {"-T", "--no-target-directory"},
      description = "LOCAL names the copy itself, even if that folder exists")
  private boolean targetIsCopy;

  @Needs(TopologyFeature.CHUNKS)
  @Option(names = "--force", description = "let a range replace an existing local file")
  private boolean force;

  @Needs(TopologyFeature.QUORUMS)
  @Option(
      names = "--sibling",
      paramLabel = "DOT",
      description = "leaderless: fetch this sibling, such as node1:3")
  private @Nullable String sibling;

  @Mixin private ReadOptions options = new ReadOptions();

  @Mixin private RequestOptions quorum = new RequestOptions();
  @Spec private @Nullable CommandSpec spec;

  @ResultKind("get")
  record Fetched(@JsonUnwrapped FileFields file, Path local, double seconds) {}

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    StoreClient client = context.client();
    String path = RemoteFiles.path(context.remote(remote));
    if (context.spec().has(TopologyFeature.QUORUMS)) {
      quorum.commands(context, options.call(context)).get(path, target(context, path), sibling);
      return;
    }
    Optional<NodeId> source =
        Optional.ofNullable(from).map(name -> context.nodes(List.of(name)).get(0));
    if (recursive && client.stat(path, options.call(context)).getInfo().getFolder()) {
      getFolder(context, path, source);
      return;
    }
    Path to = target(context, path);
    TransferReport report = new TransferReport(context, "get " + path);
    FileInfo info;

    FileInfo file =
        version == null
            ? client.stat(path, options.call(context)).getInfo()
            : client
                .versions()
                .manifest(path, version, options.call(context))
                .getManifest()
                .getInfo();
    if (file.getFolder()) {
      throw isAFolder(path);
    }
    long fetched;
    try (OutputDraft target = OutputFile.of(to, kind(context, path, to)).open(context::note)) {
      OutputStream out = target.stream();
      Call plain = options.call(context, file.getLength());
      Call call = hashed ? plain.withHash() : plain;
      if (version != null) {
        info = client.versions().get(path, version, range, out, source, call, report);
      } else if (range.equals(Range.WHOLE)) {
        info = client.get(path, out, source, call, report);
      } else {
        info = client.getRange(path, range, out, source, call, report);
      }
      fetched = target.commit();
    }
    String part = range.equals(Range.WHOLE) ? "" : ByteSizes.of(fetched) + " of ";
    String text = part + RemoteFiles.describe(info) + " -> " + to + report.timing();
    context.result(new Fetched(FileFields.of(info), to, report.seconds()), text);
  }

  /**
   * A range replaces only an earlier range of the same file. Any other file could be the original,
   * so it does not become the lab's even if its bytes are equal.
   */
  private OutputKind kind(CommandContext context, String path, Path to) throws IOException {
    if (range.equals(Range.WHOLE)) {
      return OutputKind.ANY;
    }
    OutputKind earlier = OutputKind.of("get --range " + path + " " + to, context.lab().home());
    return force || !Files.isRegularFile(to) || Files.size(to) == 0 || earlier.wrote(to)
        ? earlier.orAnyIf(force)
        : OutputKind.NONE.orEqual();
  }

  private static UsageException isAFolder(String path) {
    return new UsageException(
        Style.sanitize(path) + " is a folder",
        "get -r " + RemoteFiles.typed(path) + " fetches a folder");
  }

  private void getFolder(CommandContext context, String path, Optional<NodeId> source)
      throws InterruptedException {
    if (version != null || !range.equals(Range.WHOLE)) {
      throw new UsageException(
          "--version and --range are for one file", "name a file of the folder");
    }
    Path named = context.local(local);
    if (STANDARD_OUTPUT.contains(local) || (Files.exists(named) && !Files.isDirectory(named))) {
      throw new UsageException(Style.sanitize(local) + " is not a folder", "name a local folder");
    }
    boolean into = !targetIsCopy && Files.isDirectory(named);
    Path to = into ? in(context, named, path) : named;
    String resume =
        new CopyLine(context, Objects.requireNonNull(spec))
            .remote(path)
            .local(local)
            .text(true, !into);
    BatchDownload.Downloader downloader =
        (file, out, progress) -> {
          Call call = options.call(context, file.getLength()).withInline();
          return context
              .client()
              .get(file.getPath(), out, source, hashed ? call.withHash() : call, progress);
        };
    new BatchDownload(context, options.call(context), downloader).run(path, to, resume);
  }

  /** The local file to write. */
  private Path target(CommandContext context, String path) {
    String name = RemoteFiles.name(path);
    if (name.isEmpty()) {
      throw isAFolder(path);
    }
    if (STANDARD_OUTPUT.contains(local)) {
      throw new UsageException(
          "get writes a file, not standard output",
          "cat " + RemoteFiles.typed(path) + " shows the file");
    }
    Path to = context.local(local);
    if (Files.isDirectory(to)) {
      return targetIsCopy ? to : in(context, to, path);
    }
    if (local.endsWith("/")) {
      throw new UsageException("there is no local folder " + to, "make it first, or name a file");
    }
    return to;
  }

  /** The copy of a path of the store in a local folder. It may exist already, as a link. */
  private static Path in(CommandContext context, Path folder, String path) {
    Path copy = folder.resolve(RemoteFiles.name(path));
    context.requireAllowed(copy);
    return copy;
  }
}
