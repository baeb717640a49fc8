// SPDX-License-Identifier: Apache-2.0
package sandstore;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test that {@code -Pprove} runs again: with each node in a process of its own, and with
 * the long values of {@link TestSize}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("long-form")
public @interface LongForm {}
