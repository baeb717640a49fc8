package sandstore.gateway.s3;

import java.io.IOException;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectName;
import sandstore.gateway.protocol.S3Exception;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;

/** The deletion of one object. Without a condition, a key that does not exist counts as deleted. */
record ObjectDeletion(ObjectChange change, boolean conditional) {
  static S3Response one(S3Request request) throws IOException, InterruptedException {
    return request.commit(of(request, request.target.key(), request.header("if-match"))::send);
  }

  /**
   * @param match the ETag that the object must have; empty for any
   */
  static ObjectDeletion of(S3Request request, String key, String match)
      throws InterruptedException {
    ObjectName name = request.target.object(key);
    if (match.isEmpty() || match.equals("*")) {
      return new ObjectDeletion(ObjectChange.remove(name, null), !match.isEmpty());
    }
    FileInfo current = request.objects.stat(name);
    if (!ObjectMetadata.validators(current).matches(match)) {
      throw S3Exception.conditionFailed();
    }
    return new ObjectDeletion(ObjectChange.remove(name, current.getEtag()), true);
  }

  S3Response send(S3Request request) throws InterruptedException {
    try {
      request.objects.send(change);
    } catch (DefiniteFailure e) {
      if (conditional || e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
    }
    return S3Response.NO_CONTENT;
  }
}
