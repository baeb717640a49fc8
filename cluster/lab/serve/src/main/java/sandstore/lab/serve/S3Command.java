package sandstore.lab.serve;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.file.LocalSource;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.wire.settings.TopologyFeature;

@AutoService(LabCommand.class)
@Needs(TopologyFeature.NAMESPACE)
@Rights(effect = Rights.Effect.WRITES_FILES)
@Allow(
    to = {LESSON, REMOTE},
    options =
        "--text --if-none-match --if-match --invocation --versions --version-id --multipart --form")
@Command(
    name = "s3",
    headerHeading = "Files",
    description = "Sends a signed request to the lab's S3 server, as any S3 client would.",
    footer = {
      "First start the server with serve s3. The action mb creates a bucket, and rm without a key",
      "removes an empty bucket. Each answer shows the id of its request, which you can pass to",
      "why request.",
      "",
      "  s3 mb s3://demo",
      "  s3 put s3://demo/note --text hello",
      "  s3 put s3://demo/lock --text anna --if-none-match '*'",
      "  s3 put s3://demo/big big.iso",
      "  s3 get s3://demo/note",
      "  s3 ls s3://demo/",
      "  s3 ls s3://demo/ --versions",
      "  s3 get s3://demo/note --version-id ~2",
      "  s3 cp s3://demo/note s3://demo/copy",
      "  s3 versioning s3://demo Suspended",
      "  s3 tag s3://demo team=blue",
      "  s3 cors s3://demo https://shop.example",
      "  s3 cors s3://demo off",
      "  s3 rm s3://demo/note"
    })
public final class S3Command implements LabCommand {
  @Parameters(
      index = "0",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "put, get, ls, cp, rm, mb, versioning, tag or cors")
  private String action = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "OBJECT", description = "s3://BUCKET/KEY")
  private String address = "s3://";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "LOCAL",
      description =
          "the local file for put or get; the second object for cp or rm; or a bucket's setting")
  private @Nullable String local;

  @Option(names = "--text", paramLabel = "STRING", description = "put this text")
  private @Nullable String text;

  @Option(
      names = "--if-none-match",
      paramLabel = "'*'",
      description = "write only if the key does not exist")
  private String ifNoneMatch = "";

  @Option(
      names = "--if-match",
      paramLabel = "ETAG",
      description = "only if the object has this ETag")
  private String ifMatch = "";

  @Option(
      names = "--invocation",
      paramLabel = "ID",
      description =
          "an id for the request; the server treats a request with the same id as a retry")
  private String invocation = "";

  @Option(
      names = "--versions",
      description = "with ls: list versions and delete markers, with their ids")
  private boolean versions;

  @Option(
      names = "--version-id",
      paramLabel = "ID",
      description = "with get and rm: this version or delete marker; ~1 is the newest, ~2 the next")
  private String versionId = "";

  @Option(names = "--multipart", description = "with put: upload the object in parts of 8 MiB")
  private boolean multipart;

  @Option(
      names = "--form",
      description = "with put: upload the object in a signed form, as a browser does")
  private boolean form;

  /** For completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("put", "get", "ls", "cp", "rm", "mb", "versioning", "tag", "cors").iterator();
    }
  }

  @Override
  public void run(CommandContext context) throws IOException, InterruptedException {
    ServeCommand.requireOneOf(action, new Actions());
    if (action.equals("put")
        && local != null
        && local.startsWith("s3://")) { // the order of other clients
      String file = address;
      address = local;
      local = file;
    }
    String[] parts = address.replaceFirst("^s3://", "").split("/", 2);
    String key = parts.length > 1 ? parts[1] : "";
    checkArguments(parts[0], key);
    Map<String, String> headers =
        Maps.filterValues(
            Map.of(
                "if-match",
                ifMatch,
                "if-none-match",
                ifNoneMatch,
                "amz-sdk-invocation-id",
                invocation),
            value -> !value.isEmpty());
    RunningServer server =
        RunningServer.of(context.lab())
            .filter(s -> s.addresses().containsKey("s3"))
            .orElseThrow(() -> new UsageException("the S3 server is off", "serve s3 starts it"));
    var requests =
        new TypedRequests(context, server.client(), parts[0], key, headers, "")
            .ofVersion(versionId);
    switch (action) {
      case "get" -> requests.get(local);
      case "ls" -> {
        if (versions) {
          requests.listVersions();
        } else {
          requests.list();
        }
      }
      case "cp" -> requests.copyTo(second());
      case "versioning" -> requests.setVersioning(Objects.requireNonNull(local));
      case "tag" -> requests.setTag(Objects.requireNonNull(local));
      case "cors" -> requests.setCors(Objects.requireNonNull(local));
      case "rm" -> {
        if (local == null) {
          requests.remove();
        } else {
          requests.removeWith(second()[1]);
        }
      }
      default -> {
        if (text != null) {
          context.cluster().typedTexts().add(text);
        }
        try (LocalSource source =
            local == null
                ? LocalSource.of(Strings.nullToEmpty(text).getBytes(StandardCharsets.UTF_8))
                : LocalSource.open(context, local)) {
          if (multipart) {
            requests.putInParts(source);
          } else if (form) {
            requests.putInForm(source);
          } else {
            requests.put(source);
          }
        }
      }
    }
  }

  /** The bucket and the key of the second address; empty texts if there is none. */
  private String[] second() {
    return local != null && local.matches("(?s)s3://[^/]+/.+")
        ? local.substring("s3://".length()).split("/", 2)
        : new String[] {"", ""};
  }

  private void checkArguments(String bucket, String key) {
    boolean nothingElse = text == null && local == null;
    boolean fits =
        switch (action) {
          case "put" -> !key.isEmpty() && (text == null) != (local == null);
          case "get" -> !key.isEmpty() && text == null;
          case "mb" -> key.isEmpty() && nothingElse;
          case "cp" -> !key.isEmpty() && text == null && !second()[1].isEmpty();
          case "rm" ->
              nothingElse
                  || (text == null
                      && !key.isEmpty()
                      && second()[0].equals(bucket)
                      && (versionId + ifMatch + ifNoneMatch).isEmpty());
          case "versioning" ->
              key.isEmpty()
                  && text == null
                  && local != null
                  && local.matches("(?i)enabled|suspended");
          case "tag" -> key.isEmpty() && text == null && local != null && local.contains("=");
          case "cors" ->
              key.isEmpty()
                  && text == null
                  && local != null
                  && local.matches("off|\\*|https?://[!-~&&[^/]]+");
          default -> nothingElse;
        };
    if (!fits || !address.startsWith("s3://") || (bucket.isEmpty() && !action.equals("ls"))) {
      String example =
          switch (action) {
            case "mb" -> "";
            case "put" -> "/KEY --text hello";
            case "cp" -> "/KEY s3://BUCKET/COPY";
            case "versioning" -> " Enabled";
            case "tag" -> " team=blue";
            case "cors" -> " https://shop.example";
            default -> "/KEY";
          };
      throw new UsageException(
          "wrong arguments for s3 " + action, "like this: s3 " + action + " s3://BUCKET" + example);
    }
    checkOptions(bucket, key);
  }

  private void checkOptions(String bucket, String key) {
    if (form && (!action.equals("put") || multipart || !(ifMatch + ifNoneMatch).isEmpty())) {
      throw new UsageException("--form is for a put without parts and conditions");
    }
    if (multipart && !action.equals("put")) {
      throw new UsageException("--multipart is for put");
    }
    if (versions && (!action.equals("ls") || bucket.isEmpty())) {
      throw new UsageException(
          "--versions lists a bucket", "like this: s3 ls s3://BUCKET --versions");
    }
    if (!versionId.isEmpty() && (key.isEmpty() || !List.of("get", "rm").contains(action))) {
      throw new UsageException(
          "--version-id is for get and rm of a key",
          "like this: s3 get s3://BUCKET/KEY --version-id ~2");
    }
    if (!(ifMatch + ifNoneMatch + invocation).matches("[ -~]*")) {
      throw new UsageException("an ETag or an id has only ASCII characters");
    }
  }
}
