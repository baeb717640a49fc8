// SPDX-License-Identifier: Apache-2.0
package sandstore.released;

import static java.util.stream.Collectors.joining;

import com.google.common.reflect.TypeToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Describes types as lines of text. Each line is the name of a type, and one fact on which another
 * program may depend. Generated classes are described by their protobuf definitions.
 */
final class PublicTypes {
  private static final String EXTENSIBLE = "is extensible";
  private static final String REQUIRES = "requires ";

  final Set<String> lines = new TreeSet<>();

  /** The released facts that no longer hold, and the new abstract methods of released types. */
  List<String> incompatibleWith(List<String> released) {
    return Stream.concat(
            released.stream().filter(line -> !isRequirement(line) && !lines.contains(line)),
            lines.stream()
                .filter(line -> isRequirement(line) && !released.contains(line))
                .filter(line -> released.contains(line.replaceFirst(" .*", " " + EXTENSIBLE))))
        .toList();
  }

  private static boolean isRequirement(String line) {
    return line.contains(" " + REQUIRES);
  }

  /** Adds a class and its nested classes, as far as they are public. */
  void addClass(Class<?> type) {
    if (!Modifier.isPublic(type.getModifiers())) {
      return;
    }
    String name = type.getName();
    add(name, type.isInterface() ? "is an interface" : "is a class");
    if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
      add(name, EXTENSIBLE);
    }
    for (Class<?> parent : TypeToken.of(type).getTypes().rawTypes()) {
      if (parent != type && parent != Object.class && Modifier.isPublic(parent.getModifiers())) {
        add(name, "extends " + parent.getName());
      }
    }
    for (Field field : type.getFields()) {
      add(
          name,
          scope(field.getModifiers())
              + field.getName()
              + ": "
              + field.getGenericType().getTypeName());
    }
    for (Constructor<?> constructor : type.getConstructors()) {
      add(name, "new" + signature(constructor));
    }
    Stream.of(type.getMethods()).forEach(method -> addMethod(name, method));
    Stream.of(type.getDeclaredClasses()).forEach(this::addClass);
  }

  private void addMethod(String type, Method method) {
    if (method.getDeclaringClass().getName().startsWith("java.")
        || Set.of("equals", "hashCode", "toString").contains(method.getName())) {
      return;
    }
    String call = method.getName() + signature(method);
    add(
        type,
        scope(method.getModifiers()) + call + ": " + method.getGenericReturnType().getTypeName());
    if (Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null) {
      add(type, REQUIRES + call);
    }
  }

  private static String scope(int modifiers) {
    return Modifier.isStatic(modifiers) ? "static " : "";
  }

  private static String signature(Executable member) {
    String parameters = names(member.getGenericParameterTypes());
    String thrown = names(member.getGenericExceptionTypes());
    return "("
        + (member.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters)
        + ")"
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private static String names(Type[] types) {
    return Stream.of(types).map(Type::getTypeName).collect(joining(", "));
  }

  /** Adds the messages, enums and services of a .proto file. */
  void addProto(FileDescriptor file) {
    file.getMessageTypes().forEach(this::addMessage);
    file.getEnumTypes().forEach(this::addEnum);
    for (ServiceDescriptor service : file.getServices()) {
      for (MethodDescriptor rpc : service.getMethods()) {
        String request = (rpc.isClientStreaming() ? "stream " : "") + rpc.getInputType().getName();
        String reply = (rpc.isServerStreaming() ? "stream " : "") + rpc.getOutputType().getName();
        add(service.getFullName(), rpc.getName() + "(" + request + "): " + reply);
      }
    }
  }

  private void addMessage(Descriptor message) {
    add(
        message.getFullName(),
        "is a message in " + message.getFile().getOptions().getJavaPackage());
    for (FieldDescriptor field : message.getFields()) {
      String type =
          switch (field.getType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name();
          };
      String label = field.isRepeated() ? "repeated " : field.hasPresence() ? "optional " : "";
      add(message.getFullName(), field.getName() + " = " + field.getNumber() + ": " + label + type);
    }
    message.getNestedTypes().forEach(this::addMessage);
    message.getEnumTypes().forEach(this::addEnum);
  }

  private void addEnum(EnumDescriptor type) {
    type.getValues()
        .forEach(value -> add(type.getFullName(), value.getName() + " = " + value.getNumber()));
  }

  private void add(String type, String fact) {
    lines.add(type + " " + fact);
  }
}
