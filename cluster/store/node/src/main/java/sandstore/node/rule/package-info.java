// SPDX-License-Identifier: Apache-2.0
/**
 * Four decisions on which the safety of a node depends. Each is a pure class without imports, so
 * that {@code exercise} can give a learner its source and run nodes with the learner's version. The
 * build puts these sources into the jar.
 */
@NullMarked
package sandstore.node.rule;

import org.jspecify.annotations.NullMarked;
