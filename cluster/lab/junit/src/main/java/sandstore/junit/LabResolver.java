// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import java.lang.reflect.Constructor;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Starts a lab for a parameter, and saves its evidence after a failure. JUnit closes the lab with
 * its test or class.
 */
final class LabResolver implements ParameterResolver, AfterEachCallback, AfterAllCallback {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(LabResolver.class);

  /** The labs of one test or class, by the line that has started them. */
  @SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
  private static final class Labs
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    final Map<String, SandstoreLab> byLine = new ConcurrentHashMap<>();

    @Override
    public void close() {
      byLine.values().forEach(SandstoreLab::close);
      byLine.clear();
    }
  }

  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == SandstoreLab.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    String up = upLine(context);
    Labs owner = precedesItsTest(parameter, context) ? ofThread(context) : own(context);
    return Stream.concat(Stream.of(own(context), ofThread(context)), shared(context))
        .flatMap(labs -> Stream.ofNullable(labs.byLine.get(up)))
        .findFirst()
        .orElseGet(() -> owner.byLine.computeIfAbsent(up, SandstoreLab::new));
  }

  /**
   * Before JUnit 5.12, a constructor gets only the context of its class. Its test is the next one
   * on this thread.
   */
  private static boolean precedesItsTest(ParameterContext parameter, ExtensionContext context) {
    return parameter.getDeclaringExecutable() instanceof Constructor
        && context.getTestMethod().isEmpty()
        && context
            .getTestInstanceLifecycle()
            .equals(Optional.of(TestInstance.Lifecycle.PER_METHOD));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    finish(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    finish(context);
  }

  private static void finish(ExtensionContext context) {
    try (Labs constructed = ofThread(context)) {
      if (context
          .getExecutionException()
          .filter(e -> !(e instanceof TestAbortedException))
          .isPresent()) {
        Stream.of(own(context), constructed)
            .flatMap(labs -> labs.byLine.values().stream())
            .forEach(lab -> TestEvidence.keep(lab, context, true));
        shared(context)
            .flatMap(labs -> labs.byLine.values().stream())
            .forEach(lab -> TestEvidence.keep(lab, context, false));
      }
    }
  }

  private static Labs own(ExtensionContext context) {
    return stored(context, context.getUniqueId());
  }

  private static Labs ofThread(ExtensionContext context) {
    return stored(context.getRoot(), Thread.currentThread());
  }

  /** The labs of the enclosing classes. */
  private static Stream<Labs> shared(ExtensionContext context) {
    return context.getParent().stream()
        .flatMap(parent -> Stream.concat(Stream.of(own(parent)), shared(parent)));
  }

  @SuppressWarnings("deprecation") // JUnit 5, which many projects use, lacks the newer method
  private static Labs stored(ExtensionContext context, Object key) {
    return Objects.requireNonNull(
        context.getStore(NAMESPACE).getOrComputeIfAbsent(key, _ -> new Labs(), Labs.class));
  }

  private static String upLine(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), WithSandstore.class)
        .map(WithSandstore::value)
        .orElseGet(() -> upLine(context.getParent().orElseThrow()));
  }
}
