// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.function.BiFunction;

/** Changes the texts in the fields of a message, such as an event. */
public final class MessageTexts {
  private MessageTexts() {}

  /** Returns the message with each text changed, also in nested messages and lists. */
  public static Message map(Message message, BiFunction<FieldDescriptor, String, String> change) {
    Message.Builder copy = message.toBuilder();
    message
        .getAllFields()
        .forEach((field, value) -> copy.setField(field, map(field, value, change)));
    return copy.build();
  }

  private static Object map(
      FieldDescriptor field, Object value, BiFunction<FieldDescriptor, String, String> change) {
    if (value instanceof List<?> list) {
      return list.stream().map(item -> map(field, item, change)).toList();
    }
    if (value instanceof String text) {
      return change.apply(field, text);
    }
    return value instanceof Message inner ? map(inner, change) : value;
  }
}
