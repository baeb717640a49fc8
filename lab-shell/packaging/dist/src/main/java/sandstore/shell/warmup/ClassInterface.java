// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.warmup;

import java.lang.classfile.Attribute;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.AnnotationDefaultAttribute;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RuntimeInvisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.constant.ConstantDescs;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All that the compilation of another file can take from a class: its members that are not private,
 * with their types, constants and annotations. It is equal for the classes of javac and of the
 * Eclipse compiler.
 *
 * @param declarations one text for the class, and one for each member
 */
record ClassInterface(Set<String> declarations) {
  private static final int HIDDEN = ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC;

  /** Empty for a local, anonymous or private class, which no other file can name. */
  static Optional<ClassInterface> of(byte[] classFile) {
    ClassModel type = ClassFile.of().parse(classFile);
    int flags = declaredFlags(type);
    if (type.findAttribute(Attributes.enclosingMethod()).isPresent() || (flags & HIDDEN) != 0) {
      return Optional.empty();
    }
    Set<String> all = new HashSet<>();
    all.add(describe(flags, type.superclass() + " " + type.interfaces(), type));
    for (FieldModel field : type.fields()) {
      if ((field.flags().flagsMask() & HIDDEN) == 0) {
        all.add(
            describe(
                field.flags().flagsMask(), field.fieldName() + " " + field.fieldType(), field));
      }
    }
    for (MethodModel method : type.methods()) {
      if ((method.flags().flagsMask() & HIDDEN) == 0
          && !method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)) {
        all.add(
            describe(
                method.flags().flagsMask(),
                method.methodName() + " " + method.methodType(),
                method));
      }
    }
    return Optional.of(new ClassInterface(Set.copyOf(all)));
  }

  /** A nested class has its modifiers in an attribute. */
  private static int declaredFlags(ClassModel type) {
    return type.findAttribute(Attributes.innerClasses()).stream()
        .flatMap(nested -> nested.classes().stream())
        .filter(each -> each.innerClass().equals(type.thisClass()))
        .mapToInt(InnerClassInfo::flagsMask)
        .findFirst()
        .orElse(type.flags().flagsMask());
  }

  private static String describe(int flags, String name, AttributedElement element) {
    List<String> details =
        element.attributes().stream()
            .flatMap(ClassInterface::details)
            .map(String::valueOf)
            .sorted()
            .toList();
    return flags + " " + name + " " + details;
  }

  private static Stream<?> details(Attribute<?> attribute) {
    return switch (attribute) {
      case SignatureAttribute generics -> Stream.of(generics.signature());
      case ExceptionsAttribute thrown -> thrown.exceptions().stream();
      case ConstantValueAttribute constant -> Stream.of(constant.constant().constantValue());
      case PermittedSubclassesAttribute sealed -> sealed.permittedSubclasses().stream();
      case RecordAttribute record ->
          Stream.of(record.components().stream().map(part -> part.name().stringValue()).toList());
      case AnnotationDefaultAttribute value -> Stream.of(value.defaultValue());
      case RuntimeVisibleAnnotationsAttribute visible -> visible.annotations().stream();
      case RuntimeInvisibleAnnotationsAttribute invisible -> invisible.annotations().stream();
      default -> Stream.empty();
    };
  }
}
