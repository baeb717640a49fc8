// SPDX-License-Identifier: Apache-2.0
package sandstore;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test that needs each node in a process of its own: for signals, pauses, log files, the
 * launcher or joined nodes. {@link TestNodes} then starts real processes. Only one such test runs
 * at a time, also across JVMs, so that starting nodes do not starve running ones.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("processes")
@ExtendWith(ProcessTurn.class)
public @interface OnProcesses {}
