// SPDX-License-Identifier: Apache-2.0
/**
 * A JUnit extension. {@link sandstore.junit.WithSandstore} gives each test a cluster of its own.
 */
@NullMarked
package sandstore.junit;

import org.jspecify.annotations.NullMarked;
