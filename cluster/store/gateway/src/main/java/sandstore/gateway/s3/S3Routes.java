package sandstore.gateway.s3;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.gateway.http.Exchange;

/** The table of operations. A request selects one by its method, its target and its subresource. */
final class S3Routes {
  /**
   * Parameters that select no operation. A write with an unknown one must not replace or delete its
   * target.
   */
  private static final Pattern ARGUMENT =
      Pattern.compile(
          "(?i)x-.*|response-.*|max-.*|.*marker|prefix|delimiter|encoding-type|list-type|fetch-owner"
              + "|continuation-token|start-after|bucket-region|partNumber|versionId"
              + "|AWSAccessKeyId|Expires|Signature|content-type|content-md5");

  record Route(String name, S3Request.Action action) {}

  private final Map<String, Route> routes = new HashMap<>();

  S3Routes(RetryCache retries, long minPartBytes) {
    add("GET /", "ListBuckets", Buckets::list);
    add("PUT bucket", "CreateBucket", Buckets::create);
    add("HEAD bucket", "HeadBucket", Buckets::head);
    add("DELETE bucket", "DeleteBucket", Buckets::delete);
    add("GET bucket?location", "GetBucketLocation", r -> Buckets.empty(r, "LocationConstraint"));
    add("GET bucket?versioning", "GetBucketVersioning", ObjectVersions::status);
    add("PUT bucket?versioning", "PutBucketVersioning", ObjectVersions::configure);
    add("GET bucket?logging", "GetBucketLogging", r -> Buckets.empty(r, "BucketLoggingStatus"));
    add(
        "GET bucket?notification",
        "GetBucketNotificationConfiguration",
        r -> Buckets.empty(r, "NotificationConfiguration"));
    add(
        "GET bucket?accelerate",
        "GetBucketAccelerateConfiguration",
        r -> Buckets.empty(r, "AccelerateConfiguration"));
    add("GET bucket?acl", "GetBucketAcl", MissingFeatures::acl);
    add("PUT bucket?acl", "PutBucketAcl", MissingFeatures::putAcl);
    add("GET bucket?cors", "GetBucketCors", BucketDocument.CORS::get);
    add("PUT bucket?cors", "PutBucketCors", BucketDocument.CORS::put);
    add("DELETE bucket?cors", "DeleteBucketCors", BucketDocument.CORS::delete);
    add("GET bucket?tagging", "GetBucketTagging", BucketDocument.TAGS::get);
    add("PUT bucket?tagging", "PutBucketTagging", BucketDocument.TAGS::put);
    add("DELETE bucket?tagging", "DeleteBucketTagging", BucketDocument.TAGS::delete);
    add("POST bucket", FormUpload.OPERATION, FormUpload::put);
    add("OPTIONS", "Preflight", r -> S3Response.OK);
    add("GET bucket", "ListObjects", KeyListings::objects);
    add("GET bucket?versions", "ListObjectVersions", VersionListings::list);
    add("GET bucket?uploads", "ListMultipartUploads", UploadListings::uploads);
    add("POST bucket?delete", "DeleteObjects", MultiDelete::run);
    add("PUT key", "PutObject", ObjectWrites::put);
    add("COPY key", "CopyObject", ObjectWrites::copy);
    add("GET key", "GetObject", ObjectReads::get);
    add("HEAD key", "HeadObject", ObjectReads::get);
    add("DELETE key", "DeleteObject", WriteConditions::delete);
    add("GET key?attributes", "GetObjectAttributes", ObjectReads::attributes);
    add("GET key?acl", "GetObjectAcl", MissingFeatures::acl);
    add("PUT key?acl", "PutObjectAcl", MissingFeatures::putAcl);
    add("GET key?tagging", "GetObjectTagging", ObjectTags::get);
    add("PUT key?tagging", "PutObjectTagging", ObjectTags::put);
    add("DELETE key?tagging", "DeleteObjectTagging", ObjectTags::delete);
    add("POST key?uploads", "CreateMultipartUpload", MultipartUpload::create);
    add("PUT key?uploadId", "UploadPart", r -> MultipartUpload.of(r).putPart());
    add("COPY key?uploadId", "UploadPartCopy", r -> MultipartUpload.of(r).copyPart());
    add(
        "GET key?uploadId",
        "ListParts",
        r -> MultipartUpload.of(r).withParts(UploadListings::parts));
    add(
        "DELETE key?uploadId",
        "AbortMultipartUpload",
        r ->
            retries.alone(
                r.target.parameter("uploadId"), r, same -> MultipartUpload.of(same).abort()));
    add(
        "POST key?uploadId",
        "CompleteMultipartUpload",
        r -> UploadCompletion.run(r, retries, minPartBytes));
  }

  List<String> names() {
    return routes.values().stream().map(Route::name).sorted().toList();
  }

  private void add(String request, String name, S3Request.Action action) {
    routes.put(request, new Route(name, action));
  }

  Route find(Exchange exchange, S3Target target) {
    if (CrossOrigin.isPreflight(exchange)) {
      return Objects.requireNonNull(routes.get("OPTIONS"));
    }
    String method = exchange.method();
    boolean copy =
        method.equals("PUT")
            && (exchange.headers().containsKey(CopySource.HEADER)
                || target.query().keySet().stream().anyMatch(CopySource.HEADER::equalsIgnoreCase));
    String scope = target.bucket().isEmpty() ? "/" : target.key().isEmpty() ? "bucket" : "key";
    String subresource = target.query().isEmpty() ? "" : subresource(exchange, target);
    Route route =
        routes.get(
            (copy ? "COPY" : method)
                + " "
                + scope
                + (subresource.isEmpty() ? "" : "?" + subresource));
    return route != null && !method.equals("COPY")
        ? route
        : new Route("Request", request -> MissingFeatures.refuse(request, subresource));
  }

  /**
   * A read ignores unknown parameters with a value, as browsers and other servers' clients add
   * them.
   */
  private static String subresource(Exchange exchange, S3Target target) {
    return target.query().keySet().stream()
        .filter(name -> !ARGUMENT.matcher(name).matches())
        .filter(name ->
            !exchange.onlyReads() || name.equals("uploadId") || target.parameter(name).isEmpty())
        .collect(Collectors.joining("&"));
  }
}
