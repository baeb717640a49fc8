package sandstore.node.metadata;

import sandstore.proto.Done;
import sandstore.proto.Failure;
import sandstore.proto.OperationResult;
import sandstore.wire.DefiniteFailure;

/** Results that many operations share. */
final class Results {
  static final OperationResult DONE =
      OperationResult.newBuilder().setDone(Done.getDefaultInstance()).build();

  private Results() {}

  static DefiniteFailure badRequest(String message) {
    return new DefiniteFailure(Failure.Code.BAD_REQUEST, message);
  }

  static OperationResult failed(DefiniteFailure e) {
    return OperationResult.newBuilder().setFailure(e.failure()).build();
  }
}
