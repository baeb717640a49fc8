// SPDX-License-Identifier: Apache-2.0
package sandstore.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * On a class or a method: each test with a {@link SandstoreLab} parameter gets a new cluster. Its
 * constructor and its {@code @BeforeEach} methods get the same one. To share one cluster in a
 * class, give the parameter to a {@code @BeforeAll} method.
 *
 * <p>A failed test leaves its request log and a replay below {@code target/sandstore}, or {@code
 * build/sandstore} with Gradle.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(LabResolver.class)
public @interface WithSandstore {
  /** The line that starts the cluster. */
  String value() default "up raft";
}
