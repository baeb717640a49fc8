// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks code that reads or waits for real time on purpose, so that it continues while the {@link
 * ClusterClock} is stopped. On a class, it also covers the nested classes.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface RealTime {
  /** Why cluster time would be wrong here. */
  String value();
}
