package sandstore.lab.serve.rest;

import java.io.IOException;
import java.util.function.ObjLongConsumer;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.RequestIds;
import sandstore.gateway.protocol.S3Exception;
import sandstore.proto.RequestServed;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.transport.ShortText;

/**
 * One request to {@code /files}. It becomes an event as a request of S3 does.
 *
 * @param reporter gets the request and its nanoseconds
 */
record FileRequest(FileResource file, ObjLongConsumer<RequestServed> reporter) {
  /** Not a status of HTTP: the connection ended before the answer. */
  private static final int CLIENT_CLOSED = 499;

  private static final int MAX_PATH_BYTES = 300;

  void handle() throws IOException, InterruptedException {
    long began = System.nanoTime();
    Exchange exchange = file.exchange();
    var event = RequestServed.newBuilder().setId(RequestIds.next()).setStatus(CLIENT_CLOSED);
    event
        .setOperation(operation())
        .setKey(ShortText.within(MAX_PATH_BYTES, file.path(), ShortText::utf8));
    exchange.set("x-request-id", event.getId());
    try {
      file.handle();
      event.setStatus(exchange.status());
    } catch (IllegalArgumentException malformed) {
      event.setStatus(400);
      throw malformed;
    } catch (S3Exception noMemory) {
      event.setStatus(noMemory.status()).setReason(noMemory.sentence());
      RestApi.refuse(exchange, noMemory.status(), noMemory.sentence());
    } catch (StoreException e) {
      event.setStatus(FileResource.status(e)).setUnknown(e instanceof UnknownOutcome);
      event.addProblems(e.failure().getMessage());
      throw e;
    } finally {
      file.objects().trace().describe(event);
      reporter.accept(event.build(), System.nanoTime() - began);
    }
  }

  private String operation() {
    return switch (file.exchange().method()) {
      case "GET" -> "GetFile";
      case "HEAD" -> "HeadFile";
      case "PUT" -> "PutFile";
      case "DELETE" -> "DeleteFile";
      default -> "Request";
    };
  }
}
