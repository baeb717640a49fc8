package sandstore.node;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/**
 * Runs a test in place of {@code @Test} as on machines of several countries: {@code fa-IR} has its
 * own digits, {@code tr-TR} its own lower case of I, {@code de-DE} a comma in 0,5.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(InEachLocale.Locales.class)
public @interface InEachLocale {
  /** Language tags. */
  String[] value() default {"en-US", "fa-IR", "tr-TR", "de-DE"};

  /** One run for each locale. */
  final class Locales implements TestTemplateInvocationContextProvider {
    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
      return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
        ExtensionContext context) {
      return Stream.of(context.getRequiredTestMethod().getAnnotation(InEachLocale.class).value())
          .map(tag -> new Run(Locale.forLanguageTag(tag)));
    }
  }

  /** Sets the locale before the test's own preparations, and puts the old one back. */
  record Run(Locale locale)
      implements TestTemplateInvocationContext, BeforeEachCallback, AfterEachCallback {
    private static final ExtensionContext.Namespace HERE =
        ExtensionContext.Namespace.create(InEachLocale.class);

    @Override
    public String getDisplayName(int invocation) {
      return locale.toLanguageTag();
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
      return List.of(this);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
      context.getStore(HERE).put("before", Locale.getDefault());
      Locale.setDefault(locale);
    }

    @Override
    public void afterEach(ExtensionContext context) {
      Locale.setDefault(context.getStore(HERE).remove("before", Locale.class));
    }
  }
}
