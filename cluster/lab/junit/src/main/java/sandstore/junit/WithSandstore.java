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
 * {@code @BeforeEach} methods get the same one. A parameter of {@code @BeforeAll} starts one
 * cluster for the whole class instead.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(LabResolver.class)
public @interface WithSandstore {
  /** The line that starts the cluster. */
  String value() default "up raft";
}
