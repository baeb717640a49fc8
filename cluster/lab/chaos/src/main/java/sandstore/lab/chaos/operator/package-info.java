// SPDX-License-Identifier: Apache-2.0
/**
 * The operator model: seeded sequences of file operations, commands of an operator, and faults.
 *
 * <p>An {@link sandstore.lab.chaos.operator.OperatorPlan} is a cluster and its steps. An {@link
 * sandstore.lab.chaos.operator.OperatorTarget} carries the steps out: on processes in {@code soak},
 * and in memory in the tests. After each step, {@link sandstore.lab.chaos.operator.SafetyOracle}
 * counts the sound replicas on the disks. It shares no code with the store's own rule.
 *
 * <p>Left out: partitions, because the target has one log, and the content of files, which the
 * reference model checks.
 */
@NullMarked
package sandstore.lab.chaos.operator;

import org.jspecify.annotations.NullMarked;
