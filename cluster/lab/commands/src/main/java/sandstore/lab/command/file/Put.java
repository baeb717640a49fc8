package sandstore.lab.command.file;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.cluster.control.HomeFormat;
import sandstore.lab.command.quorum.RequestOptions;
import sandstore.lab.command.shared.CallOptions;
import sandstore.lab.command.shared.LocalFiles;
import sandstore.lab.command.shared.LocalPatterns;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.command.shared.StorageOptions;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.PathPattern;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.settings.TopologyFeature;

@AutoService(LabCommand.class)
@Rights(effect = Rights.Effect.WRITES_FILES)
@Allow(
    to = {LESSON, REMOTE},
    options =
        "--recursive --no-target-directory --text --if-etag --copies --code --compress --no-compress --chunk-size --at --timeout --r --w --via --client")
@Command(
    name = "put",
    headerHeading = "Files",
    description =
        "Stores a local file atomically: readers see the old version or the whole new one.",
    footer = {
      "OK means that enough nodes have forced every chunk and its checksum to disk, and that the",
      "metadata is committed. If the local file grows during the upload, as a log file does, the",
      "new bytes are not stored.",
      "With several local files, the last argument is a folder of the store, and each file is a",
      "separate write. Files begin in the order of their names, and up to 64 small ones travel at",
      "once. After a failure or Ctrl-C, the summary says which files were stored, and gives the",
      "command that completes the copy. Patterns and quotes work as in a shell. If the last",
      "argument is a local pattern too, the files go to the current folder of the store.",
      "In leaderless, a value has at most 1 MiB, and OK means that W replicas have forced it to disk.",
      "Piped input is first copied to a temporary file in the lab's home:",
      ".. | lab -c 'up; put - /big'",
      "",
      "  put big.iso",
      "  put big.iso /images/",
      "  put *.txt /notes/",
      "  put -r photos",
      "  put big.iso --code 3+2 --compress",
      "  put --text hello /greeting",
      "  put --text hello /greeting --if-etag none",
      "",
      "Related words: write, upload, save, store, create, add, insert, send, push, import, file."
    })
public final class Put implements LabCommand {
  @Parameters(
      index = "0",
      paramLabel = "LOCAL",
      arity = "0..1",
      description = "a local file, a pattern, or - for standard input (not with --text)")
  private @Nullable String first;

  @Parameters(
      index = "1",
      paramLabel = "REMOTE",
      arity = "0..1",
      description = "path in the store, or a folder there; the default is the file's name")
  private @Nullable String second;

  @Parameters(index = "2..*", arity = "0..*", paramLabel = "LOCAL", hidden = true)
  private List<String> more = List.of();

  @Needs(TopologyFeature.NAMESPACE)
  @Option(
      names = {"-r", "-R", "--recursive"},
      description = "store folders and everything in them")
  private boolean recursive;

  @Needs(TopologyFeature.NAMESPACE)
  @Option(
      names = {"-T", "--no-target-directory"},
      description = "REMOTE names the copy itself, even if that folder exists")
  private boolean targetIsCopy;

  @Option(names = "--text", paramLabel = "STRING", description = "store this text")
  private @Nullable String text;

  @Needs(TopologyFeature.NAMESPACE)
  @Option(
      names = "--if-etag",
      paramLabel = "ETAG",
      converter = Quantities.AsEtag.class,
      description = "write only if the file has this etag; none: only if the file does not exist")
  private @Nullable Long ifEtag;

  @Mixin private StorageOptions storage = new StorageOptions();
  @Mixin private CallOptions options = new CallOptions();

  @Mixin private RequestOptions quorum = new RequestOptions();
  @Spec private @Nullable CommandSpec spec;

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    context.cluster();
    if (text != null) {
      if (first == null || second != null) {
        throw new UsageException(
            "--text needs one path in the store", "put --text hello /greeting");
      }
      context.cluster().typedTexts().add(text);
      put(context, LocalSource.of(text.getBytes(StandardCharsets.UTF_8)), first, "");
      return;
    }
    if (first == null) {
      throw new UsageException(
          "LOCAL is missing", "put LOCAL [REMOTE], or put --text STRING REMOTE");
    }
    List<String> words = arguments();
    boolean hasTarget = words.size() > 1 && !isSource(context, words.get(words.size() - 1));
    String target = hasTarget ? words.remove(words.size() - 1) : ".";
    if (targetIsCopy && !hasTarget) {
      throw new UsageException("-T needs the path of the copy", "put -r -T photos /photos");
    }
    if (recursive || targetIsCopy || words.size() > 1 || LocalPatterns.isPattern(context, first)) {
      putSeveral(context, words, target);
      return;
    }
    if (second != null
        && first.matches("[/\\w]+")
        && second.matches("\\w+")
        && !Files.exists(context.local(first), LinkOption.NOFOLLOW_LINKS)) {
      throw new UsageException(
          "there is no file " + context.local(first),
          "to store a value under a key: put --text " + second + " " + first);
    }
    String name = LocalFiles.isStandardInput(first) ? "" : LocalSource.nameOf(context.local(first));
    String to = second == null ? name : second;
    if (to.isEmpty()) {
      throw new UsageException(first + " has no file name", "put " + first + " /name");
    }
    try (LocalSource source = LocalSource.open(context, first)) {
      put(context, source, to, name);
    }
  }

  private List<String> arguments() {
    List<String> words =
        new ArrayList<>(Stream.of(first, second).filter(Objects::nonNull).toList());
    words.addAll(more);
    return words;
  }

  @Override
  public List<String> localNames(CommandSpec parsed) {
    List<String> words = text == null ? arguments() : List.of();
    return words.size() > 1 ? words.subList(0, words.size() - 1) : words;
  }

  /**
   * Whether the last argument names local files, and not the target. A name in the store can have a
   * question mark or brackets, so those count only if a local file matches.
   */
  private static boolean isSource(CommandContext context, String last) {
    Optional<PathPattern> pattern = context.pattern(last);
    if (pattern.isEmpty()) {
      return false;
    }
    boolean isInStore = last.matches("/[^/]*/?") || (last.startsWith("/") && !context.isTrusted());
    if (isInStore && last.contains("*")) {
      throw new UsageException(
          "patterns match only local files, not " + Style.sanitize(last) + " in the store",
          "name the target in full; quotes make * a plain character");
    }
    return !isInStore && (last.contains("*") || !context.localMatches(pattern.get()).isEmpty());
  }

  private void putSeveral(CommandContext context, List<String> sources, String to)
      throws InterruptedException, IOException {
    context
        .view()
        .gate()
        .require(TopologyFeature.NAMESPACE, "a put of several files", "put one file at a time");
    if (ifEtag != null) {
      throw new UsageException("--if-etag is for one file", "name one local file, without -r");
    }
    var unused = storage.changes(context.cluster()); // refuses wrong options before the first file
    CopyLine line = new CopyLine(context, Objects.requireNonNull(spec));
    sources.forEach(line::local);
    new BatchUpload(
            context,
            options.call(context),
            recursive,
            (source, path, progress) -> upload(context, source, path, progress, true))
        .run(LocalPatterns.paths(context, sources), context.remote(to), targetIsCopy, line);
  }

  /**
   * Stores the source as the file {@code to}, or in it if that is a folder.
   *
   * @param name of the source; empty if it has none, and then {@code to} must be a file
   */
  private void put(CommandContext context, LocalSource source, String to, String name)
      throws InterruptedException, IOException {
    String path = RemoteFiles.target(context.remote(to), name);
    try {
      putFile(context, source, path);
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.IS_A_FOLDER || name.isEmpty() || to.endsWith("/")) {
        throw e;
      }
      putFile(context, source, RemoteFiles.in(path, name));
    }
  }

  private void putFile(CommandContext context, LocalSource source, String path)
      throws InterruptedException, IOException {
    if (context.spec().has(TopologyFeature.QUORUMS)) {
      quorum.commands(context, options.call(context)).put(source.stream(), path);
      return;
    }
    TransferReport report = new TransferReport(context, "put " + path);
    report.uploaded("put", upload(context, source, path, report, false), source.remark());
  }

  /**
   * @param inline see {@link Call#inline}. A single file takes the way that the lessons show
   */
  private FileInfo upload(
      CommandContext context, LocalSource source, String path, Progress progress, boolean inline)
      throws InterruptedException, IOException {
    long length = source.length();
    Call call = options.call(context, length, false);
    StoreClient client = context.client();
    Policy changes = storage.changes(context.cluster());
    HomeFormat format = context.format();
    if (!StoragePolicy.of(changes).isDefault() && !format.has(StoragePolicy.FORMAT)) {
      var unused = client.stat(RemoteFiles.parent(path), call); // a typo must not change the format
      format.require(StoragePolicy.FORMAT);
    }
    return client.putRepeatable(
        source::stream, length, path, ifEtag, changes, inline ? call.withInline() : call, progress);
  }
}
