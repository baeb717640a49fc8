// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.primitives.Bytes;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.BiFunction;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.MessageTexts;
import sandstore.proto.Event;

/** Changes the texts in the fields of an event. */
final class EventTexts {
  private EventTexts() {}

  /** Returns the event with each text changed, also in nested messages and lists. */
  static LabEvent map(LabEvent at, BiFunction<FieldDescriptor, String, String> change) {
    return hasFreeText(at.event())
        ? new LabEvent(at.order(), at.receivedNanos(), (Event) MessageTexts.map(at.event(), change))
        : at;
  }

  /** Makes paths in the lab's home relative to it. So a viewer does not learn where the home is. */
  static LabEvent relativeTo(Path home, LabEvent at) {
    String prefix = home.toAbsolutePath() + File.separator;
    return hasFreeText(at.event())
            && Bytes.indexOf(at.event().toByteArray(), prefix.getBytes(StandardCharsets.UTF_8)) >= 0
        ? map(at, (field, text) -> text.replace(prefix, ""))
        : at;
  }

  /** False for most events. */
  private static boolean hasFreeText(Event event) {
    return !event.hasRpcSent() && !event.hasRpcReceived() && !event.hasRpcAnswered();
  }
}
