// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts a lab for a parameter. JUnit closes it with its test or class. */
final class LabResolver implements ParameterResolver {
  @SuppressWarnings("deprecation") // before 5.13, JUnit closes only a CloseableResource
  private record Running(SandstoreLab lab)
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    @Override
    public void close() {
      lab.close();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == SandstoreLab.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getStore(ExtensionContext.Namespace.create(LabResolver.class))
        .getOrComputeIfAbsent(
            upLine(context), up -> new Running(new SandstoreLab(up)), Running.class)
        .lab();
  }

  private static String upLine(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), WithSandstore.class)
        .map(WithSandstore::value)
        .orElseGet(() -> upLine(context.getParent().orElseThrow()));
  }
}
