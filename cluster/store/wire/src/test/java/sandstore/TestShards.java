// SPDX-License-Identifier: Apache-2.0
package sandstore;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * With {@code -Dtest.shard=2/5}, runs the second of five shards, and skips the other tests. Each
 * test belongs to exactly one shard, and so does each case of a parameterized, repeated or dynamic
 * test.
 */
public final class TestShards implements InvocationInterceptor {
  @Override
  public void interceptTestMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    runOrSkip(test, context);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    runOrSkip(test, context);
  }

  @Override
  public void interceptDynamicTest(
      Invocation<Void> test, DynamicTestInvocationContext dynamic, ExtensionContext context)
      throws Throwable {
    runOrSkip(test, context);
  }

  private static void runOrSkip(Invocation<Void> test, ExtensionContext context) throws Throwable {
    String shard = context.getConfigurationParameter("test.shard").orElse("1/1");
    if (contains(shard, context.getUniqueId())) {
      test.proceed();
    } else {
      test.skip();
      Assumptions.abort("not in shard " + shard);
    }
  }

  /** The id of a case ends with its number, so consecutive cases belong to different shards. */
  static boolean contains(String shard, String testId) {
    String[] parts = shard.split("/", 2);
    return Math.floorMod(testId.hashCode(), Integer.parseInt(parts[1])) + 1
        == Integer.parseInt(parts[0]);
  }
}
