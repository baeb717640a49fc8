// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.eventtext;

import java.util.Set;
import sandstore.lab.reply.Style;
import sandstore.proto.Event;
import sandstore.proto.RequestServed;

/** Recognizes and names the writes of the lab's clients and of S3 clients. */
public final class ClientWrites {
  private static final Set<String> READS =
      Set.of("get", "getRange", "getVersion", "settle", "stat", "list", "manifest");

  private ClientWrites() {}

  /** Whether an operation of this kind changes the store. */
  public static boolean isWrite(String kind) {
    return !READS.contains(kind);
  }

  /** Whether commands make an operation of this kind only for their own output. */
  public static boolean isLookup(String kind) {
    return kind.equals("stat") || kind.equals("manifest");
  }

  /** The log index of the write that the event acknowledges; 0 for other events. */
  public static long acknowledgedIndex(Event event) {
    RequestServed request = event.getRequestServed();
    if (request.getWrites()) {
      return request.getStatus() < 300 && !request.getAnswerLost() ? request.getIndex() : 0;
    }
    return isWrite(event.getOperationOk().getKind()) ? event.getOperationOk().getIndex() : 0;
  }

  /** The write that the event acknowledges, such as {@code put /a}. */
  public static String name(Event event) {
    return Style.sanitize(
        event.hasRequestServed()
            ? s3Name(event.getRequestServed().getOperation(), event.getRequestServed().getKey())
                .toString()
            : EventSentence.command(event.getOperationOk().getKind())
                + " "
                + event.getOperationOk().getPath());
  }

  /** {@code S3 Put bucket/key} for the operation {@code PutObject}. */
  public static OperationName s3Name(String operation, String key) {
    return new OperationName("S3 " + operation.replaceFirst("Objects?$", ""), key);
  }
}
