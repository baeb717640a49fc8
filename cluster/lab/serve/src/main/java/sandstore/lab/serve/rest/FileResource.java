package sandstore.lab.serve.rest;

import com.google.common.base.CharMatcher;
import com.google.common.base.Preconditions;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.client.BufferReservation;
import sandstore.client.Call;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectClient;
import sandstore.client.Range;
import sandstore.client.StoreClient;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.HttpRange;
import sandstore.gateway.http.UriText;
import sandstore.gateway.http.Validators;
import sandstore.lab.Lab;
import sandstore.lab.cluster.clients.S3Access;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ResultKind;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.proto.Manifest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;

/**
 * A file or folder of the store at {@code /files/PATH}. The ETag is the store's etag. It uses the
 * client of the S3 server.
 */
record FileResource(
    S3Access access, StoreClient store, ObjectClient objects, Exchange exchange, String path) {
  private static final Call CALL = new Call(Optional.empty(), Duration.ofSeconds(20), false);

  /**
   * A file or a folder of the REST API. As a result: the API has stored the file, or made the
   * folder.
   */
  @ResultKind("file")
  record RestFileFields(long etag, boolean folder, long length, String path) {
    static RestFileFields of(FileInfo info) {
      return new RestFileFields(info.getEtag(), info.getFolder(), info.getLength(), info.getPath());
    }
  }

  /** The REST API lists a folder. */
  @ResultKind("folder")
  record Listing(List<RestFileFields> entries, boolean more) {}

  static FileResource of(Lab lab, Exchange exchange, String path, BufferReservation memory) {
    String bare = CharMatcher.is('/').trimTrailingFrom(path);
    S3Access access = lab.lifecycle().requireCluster().s3();
    StoreClient store = access.client();
    return new FileResource(
        access,
        store,
        store.objects(CALL.timeout()).limitedBy(memory),
        exchange,
        bare.isEmpty() ? "/" : bare);
  }

  static int status(StoreException e) {
    if (e instanceof UnknownOutcome) {
      return 503;
    }
    return switch (e.code()) {
      case NOT_FOUND -> 404;
      case BAD_PATH, BAD_REQUEST -> 400;
      case NOT_A_FOLDER, IS_A_FOLDER, NOT_EMPTY, ALREADY_EXISTS, STALE_FENCE -> 409;
      case ETAG_MISMATCH -> 412;
      case NO_SPACE, QUOTA_EXCEEDED -> 507;
      case DATA_LOSS, CHUNK_CORRUPT, INTERNAL -> 500;
      default -> 503;
    };
  }

  void handle() throws IOException, InterruptedException {
    exchange.trustSender();
    if (!exchange.onlyReads()) {
      access.writesTo(path);
    }
    switch (exchange.method()) {
      case "GET", "HEAD" -> get();
      case "PUT" -> put();
      case "DELETE" -> delete();
      default ->
          RestApi.refuse(
              exchange.set("allow", "GET, HEAD, PUT, DELETE"),
              405,
              "a file allows only GET, HEAD, PUT and DELETE");
    }
  }

  private static Validators validators(FileInfo info) {
    return new Validators("\"" + info.getEtag() + "\"", info.getModifiedMillis());
  }

  private void get() throws IOException, InterruptedException {
    Manifest version;
    try {
      version = store.manifest(path, CALL).getManifest();
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.IS_A_FOLDER) {
        throw e;
      }
      list();
      return;
    }
    Validators validators = validators(version.getInfo());
    Map<String, String> headers = validators.headers();
    long length = version.getInfo().getLength();
    Optional<HttpRange> range =
        exchange.method().equals("GET") ? validators.range(exchange, length) : Optional.empty();
    int condition = validators.status(this::condition);
    if (condition != 200) {
      exchange.beginLater(condition, headers, 0).flush();
    } else if (range.isPresent() && range.get().length() == 0) {
      RestApi.refuse(
          exchange.set("content-range", range.get().header()),
          416,
          "the file has only " + length + " bytes");
    } else {
      headers.put("content-type", "application/octet-stream");
      range.ifPresent(r -> headers.put("content-range", r.header()));
      OutputStream out =
          exchange.beginLater(
              range.isPresent() ? 206 : 200, headers, range.map(HttpRange::length).orElse(length));
      if (exchange.method().equals("GET")) {
        objects.read(version, range.map(HttpRange::inStore).orElse(Range.WHOLE), out);
      }
      out.flush();
    }
  }

  /** An empty {@code If-Match} lists no etag, so it matches no version. */
  private String condition(String name) {
    return name.equals("if-match") && "".equals(exchange.headers().get(name))
        ? "\"\""
        : exchange.header(name);
  }

  /** A listing has no etag and no date, so only {@code *} matches it. */
  private void list() throws IOException, InterruptedException {
    boolean matches = List.of("", "*").contains(condition("if-match"));
    if (!matches || condition("if-none-match").equals("*")) {
      exchange.begin(matches ? 304 : 412, 0);
      return;
    }
    ListResponse page =
        store.list(path, UriText.query(exchange.rawQuery()).getOrDefault("after", ""), 0, CALL);
    var entries = page.getEntriesList().stream().map(RestFileFields::of).toList();
    RestApi.send(exchange, 200, new Reply.Result(new Listing(entries, page.getMore())));
  }

  private void put() throws IOException, InterruptedException {
    Preconditions.checkArgument(
        exchange.header("content-range").isEmpty(),
        "PUT stores a whole file, and takes no Content-Range");
    FileInfo info;
    boolean newFolder = false;
    if (exchange.rawPath().endsWith("/")) {
      Preconditions.checkArgument(
          exchange.length() == 0 && !isConditional(),
          "a path that ends with / makes a folder, without a body or a condition");
      newFolder = isMissing();
      info = store.makeFolder(path, true, CALL);
    } else {
      info =
          objects.putFile(
              exchange.body(), exchange.length(), path, isConditional() ? checkedEtag() : null);
      exchange.set("etag", validators(info).etag());
    }
    RestApi.send(
        exchange,
        newFolder || info.getVersion() == 1 ? 201 : 200,
        new Reply.Result(RestFileFields.of(info)));
  }

  private boolean isMissing() throws InterruptedException {
    try {
      store.stat(path, CALL);
      return false;
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
      return true;
    }
  }

  private boolean isConditional() {
    return Stream.of("if-match", "if-none-match", "if-unmodified-since")
        .anyMatch(exchange.headers()::containsKey);
  }

  /** The etag of the version for which the conditions hold; 0 for no file. */
  private long checkedEtag() throws InterruptedException {
    try {
      FileInfo current = store.stat(path, CALL).getInfo();
      if (current.getFolder() && exchange.method().equals("PUT")) {
        throw new DefiniteFailure(Failure.Code.IS_A_FOLDER, path + " is a folder");
      }
      if (validators(current).allowsWrite(this::condition)) {
        return current.getEtag();
      }
    } catch (DefiniteFailure e) {
      // A request that fails without its conditions keeps that error (RFC 9110, section 13.2.1).
      if (e.code() != Failure.Code.NOT_FOUND || exchange.method().equals("DELETE")) {
        throw e;
      }
      if (condition("if-match").isEmpty()) {
        return 0;
      }
    }
    throw new DefiniteFailure(Failure.Code.ETAG_MISMATCH, "the precondition failed");
  }

  private void delete() throws IOException, InterruptedException {
    if (isConditional()) {
      ObjectChange change = ObjectChange.removeFile(path, checkedEtag());
      access.allowObjects(); // the first release would ignore the condition
      objects.send(change);
    } else {
      store.remove(path, false, CALL);
    }
    exchange.begin(204, 0);
  }
}
