package sandstore.gateway.s3;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import sandstore.client.Call;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectClient;
import sandstore.client.ObjectName;
import sandstore.client.StoreClient;
import sandstore.gateway.auth.Payload;
import sandstore.gateway.auth.SignedRequest;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.XmlElement;
import sandstore.proto.CommitFile;
import sandstore.proto.ListObjectsRequest;
import sandstore.proto.Policy;

/** An authenticated request, and what its operation needs. */
final class S3Request {

  /** An operation, or its last step. */
  interface Action {
    S3Response run(S3Request request) throws IOException, InterruptedException;
  }

  /** A parsed XML document takes about this many times its size. */
  private static final int DOCUMENT_FACTOR = 6;

  /** A page of 1,000 objects with their attributes, or the manifests of as many parts. */
  private static final int PAGE_BYTES = 2 << 20;

  private static final Set<String> UPLOADS =
      Set.of("PutObject", "UploadPart", FormUpload.OPERATION);

  final RequestMemory.Share memory = RequestMemory.OF_PROCESS.newShare();
  final Exchange exchange;
  final S3Target target;
  final SignedRequest signed;
  final S3Backend backend;
  final StoreClient store;
  final ObjectClient objects;
  final Call call;
  final ResponseSender sender;
  private final CopyLimit copies;
  private Optional<EarlyVersionId> earlyId = Optional.empty();

  /** The headers, and the parameters of a presigned address that stand for headers. */
  final SortedMap<String, String> headers = new TreeMap<>();

  /** The last step, once it has begun. */
  @Nullable Action commit;

  /** Whether the server has seen this request before. */
  boolean repeated;

  /** Whether S3 allows white space before the answer. */
  boolean takesLong;

  S3Request(
      Exchange exchange,
      S3Target target,
      SignedRequest signed,
      S3Backend backend,
      ResponseSender sender,
      CopyLimit copies,
      Duration timeout) {
    this.exchange = exchange;
    this.target = target;
    this.signed = signed;
    this.backend = backend;
    this.store = backend.client();
    this.objects = store.objects(timeout).limitedBy(memory);
    this.call = new Call(Optional.empty(), timeout, false);
    this.sender = sender;
    this.copies = copies;
    target
        .query()
        .forEach((name, value) -> {
          if (name.matches("(?i)x-amz-[a-z0-9_.-]+")) {
            headers.put(name.toLowerCase(Locale.ROOT), UriText.asHeader(value));
          }
        });
    headers.putAll(exchange.headers());
    takesLong = headers.containsKey("x-amz-copy-source") && exchange.length() == 0;
  }

  String header(String name) {
    return headers.getOrDefault(name, "");
  }

  /** Reserves memory for an XML body or a listing. A transfer reserves its buffers itself. */
  void reserveForDocuments(String operation) throws InterruptedException {
    if (operation.startsWith("List")) {
      memory.reserve(PAGE_BYTES);
    } else if (!UPLOADS.contains(operation)) {
      long length = exchange.length() < 0 ? Long.MAX_VALUE : exchange.length();
      memory.reserve(DOCUMENT_FACTOR * Math.min(length, Payload.MAX_DOCUMENT_BYTES));
    }
  }

  XmlElement document(String root) throws IOException {
    return XmlElement.parse(new Payload(signed, true, Optional.empty()).document(), root);
  }

  /**
   * Runs the step that sends a change. After an unknown outcome, a retry of the client runs only
   * this step again.
   */
  S3Response commit(Action step) throws IOException, InterruptedException {
    commit = step;
    return step.run(this);
  }

  /** Sends a change, and answers with a response that does not depend on its result. */
  S3Response commit(ObjectChange change, S3Response response)
      throws IOException, InterruptedException {
    return commit(request -> {
      request.objects.send(change);
      return response;
    });
  }

  /** Uploads bytes that come from the store. It may wait for other copies. */
  CommitFile copy(ObjectName to, InputStream from, long length, Policy form)
      throws InterruptedException {
    return copies.run(length, () -> objects.upload(to, from, length, form));
  }

  /**
   * Keeps the client waiting during a long copy. The early answer cannot have the usual version id,
   * so a bucket with versions begins it as late as clients allow.
   */
  void keepAlive() throws InterruptedException {
    sender.keepAlive(ObjectVersions.areKept(this, target.folder()));
  }

  /**
   * Offers an early answer the id of the version that this request writes from bytes of the store.
   */
  void beginVersion() throws InterruptedException {
    if (ObjectVersions.giveIds(this)) {
      Optional<EarlyVersionId> begun = Optional.of(EarlyVersionId.begin(this));
      earlyId = begun;
      sender.offerEarlyId(() -> begun);
    }
  }

  /** Call it when the bytes are read, with the attributes of the new version. */
  void endVersion(Map<String, String> attributes) {
    earlyId.ifPresent(id -> id.addTo(attributes));
  }

  void requireBucket() throws InterruptedException {
    objects.list(ListObjectsRequest.newBuilder().setBucket(target.folder()).build());
  }

  int numberInHeader(String name, int otherwise) {
    return S3Target.number(name, header(name), otherwise);
  }
}
