package sandstore.gateway.protocol;

import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;

/** An error answer. The request changed nothing, if it {@link #isDefinite}. */
public final class S3Exception extends RuntimeException {
  private final int status;
  private final String code;
  private final boolean definite;

  /** An error of a request that changed nothing. */
  public S3Exception(int status, String code, String sentence) {
    this(status, code, sentence, true);
  }

  S3Exception(int status, String code, String sentence, boolean definite) {
    super(sentence, null, false, false);
    this.status = status;
    this.code = code;
    this.definite = definite;
  }

  /**
   * Reads an error answer. From status 500 on, its outcome is unknown unless the document says
   * otherwise.
   */
  public static S3Exception parse(int status, byte[] document) {
    XmlElement error;
    try {
      error = XmlElement.parse(document, "Error");
    } catch (S3Exception malformed) {
      return new S3Exception(
          status, "UnreadableAnswer", "The response is not an S3 error document.", status < 500);
    }
    return new S3Exception(
        status,
        error.textOf("Code"),
        error.textOf("Message"),
        status < 500 || Boolean.parseBoolean(error.textOf("Definite")));
  }

  /** Translates a failure of the store. */
  public static S3Exception of(StoreException e) {
    String reason = e.failure().getMessage();
    if (e instanceof UnknownOutcome) {
      return S3Error.SERVICE_UNAVAILABLE.unknown(reason);
    }
    String failed = "This attempt did not happen: " + reason;
    return switch (e.code()) {
      case NOT_FOUND -> S3Error.NO_SUCH_KEY.because("The bucket has no such key.");
      case NOT_A_FOLDER -> S3Error.NO_SUCH_BUCKET.because("There is no such bucket.");
      case NOT_EMPTY ->
          S3Error.BUCKET_NOT_EMPTY.because(
              "The bucket still has files or older versions. The lab's ls also shows files that S3 cannot list.");
      case ETAG_MISMATCH -> conditionFailed();
      case STALE_FENCE -> S3Error.OPERATION_ABORTED.because(failed);
      case BAD_PATH -> S3Error.KEY_TOO_LONG_ERROR.because(failed);
      case NO_SPACE -> S3Error.INSUFFICIENT_STORAGE.because(failed);
      case QUOTA_EXCEEDED -> S3Error.QUOTA_EXCEEDED.because(failed);
      case DATA_LOSS, CHUNK_CORRUPT, INTERNAL, BAD_REQUEST, IS_A_FOLDER ->
          S3Error.INTERNAL_ERROR.because(failed);
      default -> S3Error.SERVICE_UNAVAILABLE.because(failed);
    };
  }

  /** The answer to a conditional write whose condition is false. */
  public static S3Exception conditionFailed() {
    return S3Error.PRECONDITION_FAILED.because(
        "The precondition failed, or another write came first. This request changed nothing."
            + " If it is a retry without the"
            + " same amz-sdk-invocation-id, your own first attempt may have succeeded.");
  }

  public int status() {
    return status;
  }

  public String code() {
    return code;
  }

  /** True if the attempt changed nothing; false if it may have happened. */
  public boolean isDefinite() {
    return definite;
  }

  public String sentence() {
    return String.valueOf(getMessage());
  }

  public XmlWriter document(String requestId) {
    return XmlWriter.error()
        .add("Code", code)
        .add("Message", sentence())
        .add("RequestId", requestId)
        .add("Definite", status < 500 ? null : definite);
  }
}
