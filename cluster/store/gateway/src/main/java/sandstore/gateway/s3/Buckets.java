package sandstore.gateway.s3;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import sandstore.client.ObjectChange;
import sandstore.gateway.auth.Payload;
import sandstore.gateway.auth.SignatureV4;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Error;
import sandstore.gateway.protocol.XmlElement;
import sandstore.gateway.protocol.XmlWriter;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.wire.DefiniteFailure;

/** Operations on buckets, which are the top-level folders. */
final class Buckets {
  private static final Pattern NAME =
      Pattern.compile(
          "(?!.*(\\.\\.|\\.-|-\\.))(?!([0-9]+\\.){3}[0-9]+$)[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]");
  private static final Pattern RESERVED =
      Pattern.compile(
          "(xn--|sthree-|amzn-s3-demo-).*|.*(-s3alias|--ol-s3|\\.mrap|--x-s3|--table-s3)");
  private static final int MAX_PAGE = 10_000;

  private Buckets() {}

  static S3Response list(S3Request request) throws InterruptedException {
    S3Target target = request.target;
    int left = target.number("max-buckets", MAX_PAGE);
    S3Error.INVALID_ARGUMENT.unless(
        left >= 1 && left <= MAX_PAGE, "max-buckets must be 1 to 10000.");
    XmlWriter xml =
        XmlWriter.of("ListAllMyBucketsResult")
            .addAccount("Owner")
            .add("Prefix", target.query().get("prefix"))
            .begin("Buckets");
    if (!List.of("", SignatureV4.REGION).contains(target.parameter("bucket-region"))) {
      return S3Response.of(xml);
    }
    String after = target.parameter("continuation-token");
    ListResponse page;
    do {
      page = request.store.list("/", after, 0, request.call);
      for (FileInfo entry : page.getEntriesList()) {
        String name = entry.getPath().substring(1);
        if (entry.getFolder()
            && S3Target.isBucket(name)
            && name.startsWith(target.parameter("prefix"))) {
          if (left-- == 0) {
            return S3Response.of(xml.end().add("ContinuationToken", after));
          }
          xml.begin("Bucket")
              .add("Name", name)
              .add("BucketRegion", SignatureV4.REGION)
              .addTime("CreationDate", entry.getModifiedMillis())
              .end();
        }
        after = name;
      }
    } while (page.getMore());
    return S3Response.of(xml);
  }

  /** As in S3, the owner may create an existing bucket again only in the region us-east-1. */
  static S3Response create(S3Request request) throws IOException, InterruptedException {
    String folder = request.target.folder();
    String region = requestedRegion(request);
    request.objects.beforeBucketChange(folder);
    try {
      request.requireBucket();
      S3Error.BUCKET_ALREADY_OWNED_BY_YOU.unless(
          region.isEmpty() || region.equals(SignatureV4.REGION), "You already own this bucket.");
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_A_FOLDER) {
        throw e;
      }
      make(request);
    }
    return S3Response.of(200, Map.of("location", UriText.encodePath(folder)));
  }

  private static String requestedRegion(S3Request request) throws IOException {
    byte[] body = new Payload(request.signed, true, Optional.empty()).document();
    if (body.length == 0) {
      return "";
    }
    XmlElement settings = XmlElement.parse(body, "CreateBucketConfiguration");
    if (!settings.children().equals(settings.all("LocationConstraint"))) {
      throw MissingFeatures.missing("settings of buckets");
    }
    return settings.textOf("LocationConstraint");
  }

  private static void make(S3Request request) throws InterruptedException {
    S3Error.INVALID_BUCKET_NAME.unless(
        NAME.matcher(request.target.bucket()).matches(),
        "A bucket name must have 3 to 63 lowercase letters, digits, dots and hyphens.");
    S3Error.INVALID_BUCKET_NAME.unless(
        !RESERVED.matcher(request.target.bucket()).matches(),
        "S3 reserves names that begin or end like this one.");
    try {
      request.store.makeFolder(request.target.folder(), true, request.call);
    } catch (DefiniteFailure e) {
      S3Error.BUCKET_ALREADY_EXISTS.unless(
          e.code() != Failure.Code.NOT_A_FOLDER, "A file of the store has this name.");
      throw e;
    }
  }

  static S3Response head(S3Request request) throws InterruptedException {
    request.requireBucket();
    return S3Response.of(200, Map.of("x-amz-bucket-region", SignatureV4.REGION));
  }

  static S3Response delete(S3Request request) throws IOException, InterruptedException {
    // Only these go: after an unknown outcome, a new bucket may have this name.
    List<FileInfo> uploads =
        UploadFolders.children(
            request.store, UploadFolders.of(request.target.bucket()), request.call);
    ObjectChange change = ObjectChange.removeBucket(request.target.folder());
    return request.commit(r -> {
      r.objects.send(change);
      for (FileInfo upload : uploads) {
        UploadFolders.tidy(r.store, upload.getPath());
      }
      return S3Response.NO_CONTENT;
    });
  }

  /** A setting that has its default value. */
  static S3Response empty(S3Request request, String root) throws InterruptedException {
    request.requireBucket();
    return S3Response.of(XmlWriter.of(root));
  }
}
