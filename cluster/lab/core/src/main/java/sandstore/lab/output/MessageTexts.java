// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiFunction;

/** Changes the texts in the fields of a message, such as an event. */
public final class MessageTexts {
  private MessageTexts() {}

  /**
   * Returns the message with each text changed, also in nested messages and lists.
   *
   * @param change may be called twice for a text
   */
  public static Message map(Message message, BiFunction<FieldDescriptor, String, String> change) {
    try {
      CodedInputStream bytes = CodedInputStream.newInstance(message.toByteArray());
      return changesAText(bytes, message.getDescriptorForType(), change)
          ? copy(message, change)
          : message;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Few messages change. Their bytes are much faster to read than their fields by reflection. */
  private static boolean changesAText(
      CodedInputStream bytes, Descriptor type, BiFunction<FieldDescriptor, String, String> change)
      throws IOException {
    for (int tag = bytes.readTag(); tag != 0; tag = bytes.readTag()) {
      FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      if (field != null && field.getType() == FieldDescriptor.Type.STRING) {
        String text = bytes.readString();
        if (!change.apply(field, text).equals(text)) {
          return true;
        }
      } else if (field != null && field.getType() == FieldDescriptor.Type.MESSAGE) {
        int outerLimit = bytes.pushLimit(bytes.readRawVarint32());
        if (changesAText(bytes, field.getMessageType(), change)) {
          return true;
        }
        bytes.popLimit(outerLimit);
      } else {
        bytes.skipField(tag);
      }
    }
    return false;
  }

  private static Message copy(Message message, BiFunction<FieldDescriptor, String, String> change) {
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
    return value instanceof Message inner ? copy(inner, change) : value;
  }
}
