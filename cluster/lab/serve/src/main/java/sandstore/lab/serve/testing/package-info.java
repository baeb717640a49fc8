// SPDX-License-Identifier: Apache-2.0
/**
 * A temporary cluster against which users test their own programs. {@code lab run} uses {@link
 * sandstore.lab.serve.testing.TemporaryLab} directly. The JUnit extension starts it in a process of
 * its own, so that the lab never meets the libraries or the logging of the user's project.
 */
@NullMarked
package sandstore.lab.serve.testing;

import org.jspecify.annotations.NullMarked;
