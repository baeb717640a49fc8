// SPDX-License-Identifier: Apache-2.0
/**
 * The protocol between the JUnit extension and the lab process that it starts. It uses only the
 * JDK, because the extension must work with any versions of libraries on a user's class path.
 */
@NullMarked
package sandstore.lab.pipe;

import org.jspecify.annotations.NullMarked;
