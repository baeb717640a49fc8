/**
 * The linearizability checker.
 *
 * <p>A store is linearizable if it answers like a single copy that runs each operation atomically,
 * at some moment between its call and its answer. Clients cannot see these moments, so the checker
 * searches for them. It needs an order that respects real time and in which each answer matches a
 * {@link sandstore.lab.linearizability.Model}. The problem is NP-complete (Gibbons and Korach
 * 1997). These steps make it fast in practice:
 *
 * <ol>
 *   <li>{@code HistoryPartition} splits the history by key. Only renames connect keys.
 *   <li>{@code HistoryPruning} removes operations that cannot matter, and gives an unknown write a
 *       return if a read proves one.
 *   <li>{@code ZoneAnalysis} decides without a search if each value is written once.
 *   <li>Otherwise, {@code LookaheadRegister} and {@code LookaheadAppendRegister} use later reads to
 *       exclude orders early.
 *   <li>{@code EngineRace} runs {@code JustInTimeSearch} (breadth-first) and {@code
 *       WingGongLoweSearch} (depth-first) in parallel, and takes the first verdict.
 * </ol>
 *
 * <p>If memory runs out, the verdict is <i>unknown</i>. That is never shown as a pass.
 *
 * <p>If no order exists, the <i>culprit</i> is the first operation whose return no order explains.
 * Both searches name the same one. {@code CounterexampleSearch} shrinks the history, {@code
 * PossibleAnswers} finds the valid answers, {@code ViolationText} explains the violation, and
 * {@link sandstore.lab.linearizability.TextPicture} draws it.
 *
 * <p>The package does no I/O. It does not check transactions over several keys, or weaker models
 * such as sequential and causal consistency.
 */
@NullMarked
package sandstore.lab.linearizability;

import org.jspecify.annotations.NullMarked;
