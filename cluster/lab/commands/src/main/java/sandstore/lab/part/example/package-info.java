// SPDX-License-Identifier: Apache-2.0
/**
 * Parts that come with the lab: the naive starters, and the classic answers. They use the JDK
 * alone. The lab runs them by name in its own process, and {@code part new} joins the source of one
 * with {@link PartRule} and {@link PartJson} to a program of one file.
 */
@NullMarked
package sandstore.lab.part.example;

import org.jspecify.annotations.NullMarked;
