package sandstore.lab.serve;

import com.google.common.base.Strings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectName;
import sandstore.gateway.auth.SignedClient;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.ClientDocuments;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.s3.VersionPage;
import sandstore.lab.CommandContext;
import sandstore.lab.command.file.LocalSource;
import sandstore.lab.output.OutputDraft;
import sandstore.lab.output.OutputFile;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.reply.Verbatim;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.error.ErrorText;
import sandstore.wire.text.English;
import sandstore.wire.transport.DaemonThreads;

/** Sends the requests of one {@code s3} command, and prints the answers. */
record TypedRequests(
    CommandContext context,
    SignedClient client,
    String bucket,
    String key,
    Map<String, String> headers,
    String query) {
  private static final int MAX_PRINTED_BYTES = 64 << 10;
  private static final int PAGE = 1000;
  private static final int PART_BYTES = 8 << 20;
  private static final int PROGRESS_BYTES = 4 << 20;

  /**
   * A request.
   *
   * @param request the request id
   * @param status the HTTP status
   * @param text the content, if it is printed
   */
  @ResultKind("s3")
  record Answer(String etag, String request, int status, @Verbatim String text) {}

  /** A list of buckets. */
  @ResultKind("s3")
  record Buckets(List<String> buckets) {}

  /** A list of objects. */
  @ResultKind("s3")
  record Listing(List<Listed> objects) {}

  record Listed(long bytes, String etag, @Verbatim String key) {}

  /** A list of versions. */
  @ResultKind("s3")
  record Versions(@Verbatim List<VersionPage.Entry> versions) {}

  /**
   * The same requests for one version.
   *
   * @param id of a version or delete marker; {@code ~N} for the N-th newest; empty for the object
   */
  TypedRequests ofVersion(String id) throws IOException, InterruptedException {
    if (id.matches("~[1-9][0-9]{0,3}")) {
      return ofVersion(idAt(Integer.parseInt(id.substring(1))));
    }
    return id.isEmpty()
        ? this
        : new TypedRequests(
            context, client, bucket, key, headers, "?versionId=" + UriText.encode(id));
  }

  /** A key is listed before all others that begin with it. */
  private String idAt(int position) throws IOException, InterruptedException {
    List<VersionPage.Entry> entries = new ArrayList<>();
    for (String next = VersionPage.query(key, PAGE);
        !next.isEmpty() && entries.size() < position; ) {
      VersionPage page = versionPage(next);
      entries.addAll(page.entries());
      next = page.nextQuery();
    }
    if (entries.size() < position || !entries.get(position - 1).key().equals(key)) {
      throw new DefiniteFailure(
          Failure.Code.NOT_FOUND, Style.sanitize(key) + " has no version ~" + position);
    }
    return entries.get(position - 1).id();
  }

  private VersionPage versionPage(String pageQuery) throws IOException, InterruptedException {
    return VersionPage.parse(
        body(connect("GET", "/" + UriText.encode(bucket) + pageQuery, Map.of())));
  }

  /** Prints the versions and delete markers of the keys with a prefix, one result for each page. */
  void listVersions() throws IOException, InterruptedException {
    for (String next = VersionPage.query(key, PAGE); !next.isEmpty(); ) {
      VersionPage page = versionPage(next);
      List<String> lines = new ArrayList<>();
      for (VersionPage.Entry entry : page.entries()) {
        lines.add(
            TextTable.row(
                "%13s  id %-6s %-6s  %s",
                entry.marker() ? "delete marker" : ByteSizes.of(entry.bytes()),
                entry.id(),
                entry.latest() ? "latest" : "",
                Style.sanitize(entry.key())));
      }
      context.result(
          new Versions(page.entries()), lines.isEmpty() ? List.of("no versions") : lines);
      next = page.nextQuery();
    }
  }

  void put(LocalSource source) throws IOException, InterruptedException {
    HttpURLConnection request = open("PUT");
    await(
        request,
        () -> {
          SignedClient.send(request, source.stream(), source.length(), progress(source.length()));
          return SignedClient.receive(request, OutputStream.nullOutputStream(), done -> {});
        });
    reply(
        request,
        key.isEmpty() ? "the bucket exists" : "stored " + ByteSizes.of(source.length()),
        "");
  }

  void remove() throws IOException, InterruptedException {
    HttpURLConnection request = open("DELETE");
    await(
        request, () -> SignedClient.receive(request, OutputStream.nullOutputStream(), done -> {}));
    reply(request, "removed, if it existed", "");
  }

  /** Deletes this key and another with one request. */
  void removeWith(String other) throws IOException, InterruptedException {
    HttpURLConnection request = connect("POST", "/" + UriText.encode(bucket) + "?delete=", headers);
    XmlElement answer =
        XmlElement.parse(
            send(request, ClientDocuments.delete(List.of(key, other))), "DeleteResult");
    if (!answer.all("Error").isEmpty()) {
      XmlElement error = answer.all("Error").get(0);
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST,
          Style.sanitize(error.textOf("Key") + " was not removed: " + error.textOf("Message")));
    }
    reply(request, "both removed, if they existed", "");
  }

  /** Copies the object to a bucket and a key. */
  void copyTo(String[] target) throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(headers);
    all.put("x-amz-copy-source", path());
    HttpURLConnection request =
        connect("PUT", UriText.encodePath("/" + target[0] + "/" + target[1]), all);
    var unused = send(request, new byte[0]);
    reply(request, "copied", "");
  }

  void setVersioning(String status) throws IOException, InterruptedException {
    boolean enabled = status.equalsIgnoreCase("Enabled");
    HttpURLConnection request = connect("PUT", path() + "?versioning=", headers);
    var unused = send(request, ClientDocuments.versioning(enabled));
    reply(request, enabled ? "versioning is enabled" : "versioning is suspended", "");
  }

  /** Replaces all tags of the bucket by one, given as {@code KEY=VALUE}. */
  void setTag(String tag) throws IOException, InterruptedException {
    String[] parts = tag.split("=", 2);
    HttpURLConnection request = connect("PUT", path() + "?tagging=", headers);
    var unused = send(request, ClientDocuments.tagging(parts[0], parts[1]));
    reply(request, "the bucket has only this tag now", "");
  }

  /** Replaces all CORS rules of the bucket by one for this origin; {@code off} removes them. */
  void setCors(String origin) throws IOException, InterruptedException {
    if (origin.equals("off")) {
      HttpURLConnection request = connect("DELETE", path() + "?cors=", headers);
      var unused = body(request);
      reply(request, "the bucket has no CORS rules now", "");
    } else {
      HttpURLConnection request = connect("PUT", path() + "?cors=", headers);
      var unused = send(request, ClientDocuments.cors(origin));
      reply(request, "the bucket allows only the origin " + origin + " now", "");
    }
  }

  void putInForm(LocalSource source) throws IOException, InterruptedException {
    HttpURLConnection request = client.openForm(bucket, headers);
    request.setRequestProperty("Connection", "close");
    ObjectName object = new ObjectName("/" + bucket, key);
    await(
        request,
        () -> {
          client.sendForm(
              request, object, source.stream(), source.length(), progress(source.length()));
          return SignedClient.receive(request, OutputStream.nullOutputStream(), done -> {});
        });
    reply(request, "stored " + ByteSizes.of(source.length()), "");
  }

  /** After a failure, the parts stay as an unfinished upload, which status counts. */
  void putInParts(LocalSource source) throws IOException, InterruptedException {
    byte[] begun = send(connect("POST", path() + "?uploads=", Map.of()), new byte[0]);
    String upload =
        path()
            + "?uploadId="
            + XmlElement.parse(begun, "InitiateMultipartUploadResult").textOf("UploadId");
    List<String> etags = new ArrayList<>();
    long sent = 0;
    InputStream in = source.stream();
    for (byte[] bytes = in.readNBytes(PART_BYTES);
        bytes.length > 0 || etags.isEmpty();
        bytes = in.readNBytes(PART_BYTES)) {
      HttpURLConnection part =
          connect("PUT", upload + "&partNumber=" + (etags.size() + 1), Map.of());
      var unused = send(part, bytes);
      etags.add(part.getHeaderField("etag"));
      sent += bytes.length;
      context.progress("s3 " + Style.sanitize(key), sent, source.length(), "bytes", "");
    }
    HttpURLConnection request = connect("POST", upload, headers);
    var unused = send(request, ClientDocuments.completion(etags));
    reply(
        request, "stored " + ByteSizes.of(sent) + " in " + English.count(etags.size(), "part"), "");
  }

  private byte[] send(HttpURLConnection request, byte[] body) throws InterruptedException {
    return await(request, () -> SignedClient.exchange(request, body));
  }

  private String path() {
    return UriText.encodePath("/" + bucket + (key.isEmpty() ? "" : "/" + key));
  }

  void get(@Nullable String local) throws IOException, InterruptedException {
    OutputFile file = local == null ? null : OutputFile.replacing(context.local(local));
    HttpURLConnection request = open("GET");
    if (await(request, request::getResponseCode) == 304) {
      reply(request, "not modified", "");
    } else if (file != null) {
      try (OutputDraft target = file.open(context::note)) {
        long bytes =
            await(
                request,
                () ->
                    SignedClient.receive(
                        request, target.stream(), progress(request.getContentLengthLong())));
        target.commit();
        reply(
            request,
            "wrote " + ByteSizes.of(bytes) + " to " + Style.sanitize(file.path().toString()),
            "");
      }
    } else if (request.getContentLengthLong() > MAX_PRINTED_BYTES) {
      request.disconnect();
      throw new UsageException(
          "the object is too long to print", "name a local file after the address");
    } else {
      byte[] bytes = body(request);
      reply(request, ByteSizes.of(bytes.length), new String(bytes, StandardCharsets.UTF_8));
    }
  }

  /** Prints the buckets; or the keys with a prefix, one result for each page. */
  void list() throws IOException, InterruptedException {
    if (bucket.isEmpty()) {
      XmlElement all =
          XmlElement.parse(body(open("GET")), "ListAllMyBucketsResult").all("Buckets").get(0);
      List<String> names = all.children().stream().map(b -> b.textOf("Name")).toList();
      context.result(
          new Buckets(names),
          names.isEmpty()
              ? List.of("no buckets; s3 mb s3://demo makes one")
              : names.stream().map(name -> "s3://" + Style.sanitize(name)).toList());
      return;
    }
    String target =
        "/"
            + UriText.encode(bucket)
            + "?list-type=2&encoding-type=url&prefix="
            + UriText.encode(key)
            + "&continuation-token=";
    String token = "";
    do {
      XmlElement page =
          XmlElement.parse(body(connect("GET", target + token, Map.of())), "ListBucketResult");
      List<Listed> objects = new ArrayList<>();
      List<String> lines = new ArrayList<>();
      for (XmlElement object : page.all("Contents")) {
        String name = UriText.decode(object.textOf("Key"));
        long bytes = Long.parseLong(object.textOf("Size"));
        objects.add(new Listed(bytes, object.textOf("ETag"), name));
        lines.add(TextTable.row("%10s  %s", ByteSizes.of(bytes), Style.sanitize(name)));
      }
      context.result(new Listing(objects), lines.isEmpty() ? List.of("no objects") : lines);
      token = page.textOf("NextContinuationToken");
    } while (!token.isEmpty());
  }

  /**
   * Keeps no connection: the server may restart before the next line, and Java does not send a PUT
   * again.
   */
  private HttpURLConnection connect(String method, String target, Map<String, String> signed)
      throws IOException {
    HttpURLConnection request = client.open(method, target, signed);
    request.setRequestProperty("Connection", "close");
    return request;
  }

  private HttpURLConnection open(String method) throws IOException {
    return connect(method, path() + query, headers);
  }

  private byte[] body(HttpURLConnection request) throws InterruptedException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    await(request, () -> SignedClient.receive(request, bytes, done -> {}));
    return bytes.toByteArray();
  }

  private LongConsumer progress(long total) {
    AtomicLong shown = new AtomicLong();
    return done -> {
      if (shown.getAndSet(done / PROGRESS_BYTES) < done / PROGRESS_BYTES) {
        context.progress("s3 " + Style.sanitize(key), done, total, "bytes", "");
      }
    };
  }

  /** Runs a step on another thread, because Ctrl-C does not end a read from a socket. */
  private <T> T await(HttpURLConnection request, Callable<T> step) throws InterruptedException {
    boolean writes = !request.getRequestMethod().equals("GET");
    FutureTask<T> task = new FutureTask<>(step);
    new DaemonThreads("s3-request").newThread(task).start();
    try {
      return task.get();
    } catch (InterruptedException e) {
      task.cancel(true);
      new DaemonThreads("s3-request").newThread(request::disconnect).start(); // it can block
      if (writes) {
        throw new UnknownOutcome(
            Failure.Code.CANCELLED, "cancelled while waiting for the answer", e);
      }
      throw e;
    } catch (ExecutionException e) {
      Failure.Builder failure =
          Failure.newBuilder()
              .setDefinite(!writes)
              .setMessage(
                  "the connection was lost during the request: "
                      + ErrorText.of(Objects.requireNonNull(e.getCause())));
      if (e.getCause() instanceof S3Exception error) {
        String hint =
            error.code().equals("NoSuchBucket") ? " s3 mb s3://" + bucket + " makes it." : "";
        failure.setDefinite(!writes || error.isDefinite());
        failure.setMessage(
            Style.sanitize(
                "%s %s (request %s): %s"
                    .formatted(
                        error.status(), error.code(), id(request), error.sentence() + hint)));
      }
      String subject = bucket.isEmpty() ? "" : Style.sanitize("s3://" + bucket + "/" + key) + ": ";
      throw StoreException.of(failure.setMessage(subject + failure.getMessage()).build());
    }
  }

  private static String id(HttpURLConnection request) {
    return Strings.nullToEmpty(request.getHeaderField("x-amz-request-id"));
  }

  private void reply(HttpURLConnection request, String what, String content) throws IOException {
    String etag = Strings.nullToEmpty(request.getHeaderField("etag"));
    List<String> lines = new ArrayList<>(content.lines().map(Style::sanitize).toList());
    lines.add(
        request.getResponseCode()
            + " (request "
            + id(request)
            + "): "
            + what
            + (etag.isEmpty() ? "" : ", ETag " + etag));
    context.result(new Answer(etag, id(request), request.getResponseCode(), content), lines);
  }
}
