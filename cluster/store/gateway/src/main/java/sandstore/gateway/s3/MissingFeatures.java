package sandstore.gateway.s3;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;

/** Answers requests for features that the store does not have. */
final class MissingFeatures {
  /** S3's code for a bucket on which the subresource is not set. */
  private static final Map<String, String> NOT_SET =
      Map.of(
          "policy",
          "NoSuchBucketPolicy",
          "lifecycle",
          "NoSuchLifecycleConfiguration",
          "encryption",
          "ServerSideEncryptionConfigurationNotFoundError",
          "object-lock",
          "ObjectLockConfigurationNotFoundError",
          "website",
          "NoSuchWebsiteConfiguration",
          "replication",
          "ReplicationConfigurationNotFoundError",
          "publicAccessBlock",
          "NoSuchPublicAccessBlockConfiguration",
          "ownershipControls",
          "OwnershipControlsNotFoundError");

  private static final Pattern REFUSED_HEADER =
      Pattern.compile(
          "x-amz-((copy-source-)?server-side-encryption|grant-|object-lock-|website-|write-offset|if-match-)");

  /** Headers that are accepted only with a value that is true of every object. */
  private static final Map<String, List<String>> ONLY =
      Map.of(
          "x-amz-acl",
          List.of("", "private", "bucket-owner-full-control"),
          "x-amz-storage-class",
          List.of("STANDARD"),
          "x-amz-bucket-object-lock-enabled",
          List.of("false"),
          "x-amz-object-ownership",
          List.of("BucketOwnerEnforced"));

  private static final List<String> OWNERS = List.of("", "sandstore");

  private MissingFeatures() {}

  static void refuseOptions(S3Request request) {
    request.headers.forEach((name, value) -> {
      if ((name.startsWith("x-amz-") && REFUSED_HEADER.matcher(name).lookingAt())
          || (ONLY.containsKey(name)
              && ONLY.get(name).stream().noneMatch(value::equalsIgnoreCase))) {
        throw missing("this use of " + name);
      }
    });
    if (request.target.key().isEmpty()
        && !request.exchange.onlyReads()
        && WriteConditions.arePresent(request)) {
      throw missing("conditions on a bucket");
    }
    S3Error.ACCESS_DENIED.unless(
        OWNERS.contains(request.header("x-amz-expected-bucket-owner"))
            && OWNERS.contains(request.header("x-amz-source-expected-bucket-owner")),
        "The owner of all buckets is sandstore.");
    S3Error.INVALID_ARGUMENT.unless(
        List.of("", ObjectVersions.NULL).contains(request.target.parameter("versionId"))
            || (!request.target.key().isEmpty()
                && (!List.of("PUT", "POST").contains(request.exchange.method())
                    || request.target.query().containsKey("tagging")
                    || request.target.query().containsKey("acl"))),
        "This request takes no version id.");
  }

  static S3Response refuse(S3Request request, String subresource) throws InterruptedException {
    String code = NOT_SET.get(subresource);
    if (code != null && request.exchange.onlyReads()) {
      request.requireBucket();
      throw new S3Exception(404, code, "This store has no such setting.");
    }
    S3Error.METHOD_NOT_ALLOWED.unless(
        !subresource.isEmpty(), "This method is not allowed for this resource.");
    throw missing(request.exchange.method() + " ?" + UriText.encode(subresource));
  }

  static S3Exception missing(String what) {
    return S3Error.NOT_IMPLEMENTED.because(
        "This store does not support " + what + ". Nothing changed.");
  }

  /** The one access list there is: the owner may do everything. */
  static S3Response acl(S3Request request) throws InterruptedException {
    if (request.target.key().isEmpty()) {
      request.requireBucket();
    } else {
      ObjectVersions.open(request);
    }
    XmlWriter xml =
        XmlWriter.of("AccessControlPolicy")
            .addAccount("Owner")
            .begin("AccessControlList")
            .begin("Grant");
    xml.begin(
        "Grantee",
        " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"CanonicalUser\"");
    return S3Response.of(xml.account().end().add("Permission", "FULL_CONTROL"));
  }

  /**
   * Accepts the ACL that each bucket and object already has. {@link #refuseOptions} has checked the
   * headers.
   */
  static S3Response putAcl(S3Request request) throws IOException, InterruptedException {
    if (request.exchange.length() != 0 || request.header("x-amz-acl").isEmpty()) {
      List<XmlElement> grants =
          request.document("AccessControlPolicy").all("AccessControlList").stream()
              .flatMap(list -> list.all("Grant").stream())
              .toList();
      if (grants.size() != 1
          || !grants.get(0).textOf("Permission").equals("FULL_CONTROL")
          || grants.get(0).all("Grantee").stream()
              .noneMatch(to -> to.textOf("ID").equals("sandstore"))) {
        throw missing("an ACL other than private");
      }
    }
    var unused = acl(request); // fails if the target is missing
    return S3Response.OK;
  }
}
