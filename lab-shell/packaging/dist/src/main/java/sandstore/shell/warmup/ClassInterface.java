// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.warmup;

import com.google.protobuf.ByteString;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.Optional;

/**
 * All of a class on which the compiled code of other files can depend: its declaration, its
 * annotations, and its members that are not private, with the values of their constants. Pure.
 *
 * @param bytes a class file that has only these parts
 */
record ClassInterface(ByteString bytes) {
  private static final ClassFile FILES = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

  /** Empty for a class that no other file can name. */
  static Optional<ClassInterface> of(byte[] classFile) {
    ClassModel type = FILES.parse(classFile);
    return type.findAttribute(Attributes.enclosingMethod()).isPresent() || isPrivate(type)
        ? Optional.empty()
        : Optional.of(
            new ClassInterface(
                ByteString.copyFrom(FILES.transformClass(type, ClassInterface::keepIfVisible))));
  }

  private static boolean isPrivate(ClassModel type) {
    return type.findAttribute(Attributes.innerClasses()).stream()
        .flatMap(nested -> nested.classes().stream())
        .anyMatch(
            each -> each.innerClass().equals(type.thisClass()) && each.has(AccessFlag.PRIVATE));
  }

  private static void keepIfVisible(ClassBuilder out, ClassElement element) {
    switch (element) {
      case MethodModel method -> {
        if (!method.flags().has(AccessFlag.PRIVATE)
            && !method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)) {
          out.transformMethod(method, MethodTransform.dropping(CodeModel.class::isInstance));
        }
      }
      case FieldModel field -> {
        if (!field.flags().has(AccessFlag.PRIVATE) && !field.flags().has(AccessFlag.SYNTHETIC)) {
          out.with(field);
        }
      }
      // These also list the classes that only the code uses.
      case InnerClassesAttribute _, NestMembersAttribute _ -> {}
      default -> out.with(element);
    }
  }
}
