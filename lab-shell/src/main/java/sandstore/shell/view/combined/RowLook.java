// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.function.Function;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.sequence.Hop;

/**
 * The colours of one row of the sequence diagram.
 *
 * @param label of the words that say what the row is
 */
record RowLook(Ink label, Function<Hop, Ink> hops) {}
