package sandstore.gateway.s3;

import sandstore.client.StoreClient;
import sandstore.gateway.http.Exchange;
import sandstore.proto.RequestServed;

/** Connects the S3 server to a cluster. Thread-safe. */
public interface S3Backend {
  /**
   * Returns the client of the cluster that is up.
   *
   * @throws sandstore.wire.DefiniteFailure if none is up
   */
  StoreClient client();

  /** Makes the cluster accept changes of objects in this bucket. */
  void beforeWrite(String bucket) throws InterruptedException;

  /**
   * Makes the cluster accept versions, shared chunks, lists of removals and settings of buckets.
   */
  void allowAll() throws InterruptedException;

  /** Called when a request arrives. */
  default RequestFaults begin(String id, Exchange exchange) {
    return new RequestFaults() {};
  }

  /** Called once for each request. */
  void served(RequestServed request, long nanos);
}
