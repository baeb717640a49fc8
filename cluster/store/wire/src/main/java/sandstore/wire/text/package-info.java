// SPDX-License-Identifier: Apache-2.0
/** Counts and lists in the sentences of the lab and the client. */
@NullMarked
package sandstore.wire.text;

import org.jspecify.annotations.NullMarked;
