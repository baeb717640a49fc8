package com.alipay.sofa.jraft.core;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Uses private fields and methods of JRaft. Each method throws {@link LinkageError} if this version
 * of JRaft lacks the member.
 */
final class PrivateMembers {
  private PrivateMembers() {}

  static Field field(Class<?> of, String name) {
    try {
      Field field = of.getDeclaredField(name);
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw unexpected(e);
    }
  }

  static Method method(Class<?> of, String name, Class<?>... parameters) {
    try {
      Method method = of.getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw unexpected(e);
    }
  }

  static Object read(Field field, Object target) {
    try {
      return field.get(target);
    } catch (IllegalAccessException e) {
      throw unexpected(e);
    }
  }

  /**
   * @throws IllegalStateException with the exception of the method as its cause
   */
  static @Nullable Object invoke(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (IllegalAccessException e) {
      throw unexpected(e);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(method.getName() + " failed in JRaft", e.getCause());
    }
  }

  private static LinkageError unexpected(ReflectiveOperationException cause) {
    return new LinkageError(
        "this version of JRaft lacks a member that NodeInternals uses: " + cause.getMessage(),
        cause);
  }
}
