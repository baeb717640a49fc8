// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Changes the messages of some types, wherever another message has them. No message type may
 * contain itself. Thread-safe.
 */
final class NestedMessages {
  private final Set<Descriptor> wanted;

  /** For each type, its fields that can lead to a wanted type. */
  private final Map<Descriptor, List<FieldDescriptor>> routes = new ConcurrentHashMap<>();

  NestedMessages(Set<Descriptor> wanted) {
    this.wanted = wanted;
  }

  /** Does not look into a message of a wanted type. */
  Message map(Message message, UnaryOperator<Message> change) {
    if (wanted.contains(message.getDescriptorForType())) {
      return change.apply(message);
    }
    Message result = message;
    for (FieldDescriptor field : routesFrom(message.getDescriptorForType())) {
      if (field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field)) {
        result =
            result.toBuilder().setField(field, mapValue(message.getField(field), change)).build();
      }
    }
    return result;
  }

  private Object mapValue(Object value, UnaryOperator<Message> change) {
    return value instanceof List<?> list
        ? list.stream().map(item -> map((Message) item, change)).toList()
        : map((Message) value, change);
  }

  private List<FieldDescriptor> routesFrom(Descriptor type) {
    List<FieldDescriptor> fields = routes.get(type);
    if (fields == null) {
      fields = type.getFields().stream().filter(this::leadsToWanted).toList();
      routes.put(type, fields);
    }
    return fields;
  }

  private boolean leadsToWanted(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.MESSAGE
        && (wanted.contains(field.getMessageType())
            || !routesFrom(field.getMessageType()).isEmpty());
  }
}
