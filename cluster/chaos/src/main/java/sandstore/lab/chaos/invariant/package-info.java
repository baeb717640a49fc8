/**
 * Invariants: properties that must always hold. The lab checks them during a run, and again at its
 * end.
 *
 * <p>An {@link sandstore.lab.chaos.invariant.Invariant} receives every event, the clients'
 * observations, and a tick each second. Its final check runs after all workloads and faults have
 * ended. A violation becomes an {@code InvariantJudged} event, so the prompt, the views and
 * recordings show it in red, with the event's number.
 *
 * <table>
 * <caption>The invariants</caption>
 * <tr><td>I1</td><td>the history of each path is linearizable</td></tr>
 * <tr><td>I2</td><td>no acknowledged write is lost</td></tr>
 * <tr><td>I3</td><td>a read returns only bytes that a client wrote</td></tr>
 * <tr><td>I4</td><td>a request takes effect at most once</td></tr>
 * <tr><td>I5</td><td>nodes with the same applied index have the same state</td></tr>
 * <tr><td>I6</td><td>every chunk has its copies a minute after all was healed</td></tr>
 * <tr><td>I7</td><td>only garbage is deleted, and all garbage is deleted</td></tr>
 * <tr><td>I8</td><td>writes succeed 10 s after all was healed, 5 s after a leader died</td></tr>
 * <tr><td>I9</td><td>one leader a term; terms and commits do not fall</td></tr>
 * <tr><td>I10</td><td>a file survives what the screens say that it survives</td></tr>
 * <tr><td>I11</td><td>repair gives every readable chunk its nodes and zones back</td></tr>
 * </table>
 *
 * <p>Only the first four apply to {@code replicated}. It does not keep them all, and that is its
 * lesson. Left out: a live check of I1 on more than 6,000 operations. A longer history is checked
 * only at the end.
 */
@NullMarked
package sandstore.lab.chaos.invariant;

import org.jspecify.annotations.NullMarked;
