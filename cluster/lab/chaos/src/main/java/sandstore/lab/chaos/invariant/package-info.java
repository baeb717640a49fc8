/**
 * Invariants: properties that must always hold. The lab checks them during a run, and again at its
 * end.
 *
 * <p>An {@link sandstore.lab.chaos.invariant.Invariant} receives every event, the clients'
 * observations, the whole history every few seconds, and a tick each second. Its final check runs
 * after all workloads and faults have ended. Each change of a verdict becomes an {@code
 * InvariantJudged} event, so the prompt, the views and recordings show it.
 *
 * <p>An invariant names the evidence that it needs. If a part of that is missing, or its check
 * fails, it has no verdict. It holds only after it was checked.
 *
 * <p>{@code docs/checking.md} lists the invariants, and a test keeps that list complete. Only the
 * first four apply to {@code replicated}. It does not keep them all, and that is its lesson.
 */
@NullMarked
package sandstore.lab.chaos.invariant;

import org.jspecify.annotations.NullMarked;
