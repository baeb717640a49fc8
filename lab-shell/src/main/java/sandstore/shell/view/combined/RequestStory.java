// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.StringJoiner;
import sandstore.lab.eventtext.ClientWrites;
import sandstore.lab.eventtext.OperationName;
import sandstore.proto.Event;
import sandstore.proto.RequestServed;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;
import sandstore.wire.text.English;

/** Describes an S3 write for the client's box. */
final class RequestStory {
  private RequestStory() {}

  /** Whether the event reports an S3 write that has ended or is waiting. */
  static boolean isWrite(Event event) {
    return event.getRequestServed().getWrites()
        || (event.hasRequestWaiting()
            && !event.getRequestWaiting().getOperation().matches("(Get|Head|List).*"));
  }

  static ClientStory.Scene scene(Event event) {
    if (event.hasRequestWaiting()) {
      OperationName name =
          ClientWrites.s3Name(
              event.getRequestWaiting().getOperation(), event.getRequestWaiting().getKey());
      return new ClientStory.Scene(name, Sign.OPEN.before("waiting"), Ink.WARN, -1, name + " → …");
    }
    RequestServed request = event.getRequestServed();
    OperationName name = ClientWrites.s3Name(request.getOperation(), request.getKey());
    StringJoiner steps = new StringJoiner(" → ").add(Canvas.fitPath(name.toString(), 30));
    if (request.getChunks() > 0) {
      steps.add(English.count(request.getChunks(), "chunk") + " stored");
    }
    if (request.getIndex() > 0) {
      steps.add("entry " + request.getIndex() + " committed");
    }
    if (request.getUnknown() || request.getAnswerLost()) {
      return new ClientStory.Scene(
          name,
          Sign.UNKNOWN.before("unknown"),
          Sign.UNKNOWN.ink(),
          -1,
          steps.add("the client got no OK").toString());
    }
    return request.getStatus() < 300
        ? new ClientStory.Scene(
            name, Sign.YES.before("OK"), Ink.GOOD, -1, steps.add("OK").toString())
        : new ClientStory.Scene(
            name,
            Sign.NO.before("error " + request.getStatus()),
            Ink.BAD,
            -1,
            steps.add(request.getStatus() + " " + request.getError()).toString());
  }
}
