// SPDX-License-Identifier: Apache-2.0
/**
 * The program {@code lab mcp}, which an assistant starts, and the settings for assistants. It
 * starts no lab: it joins the learner's. The protocol is in {@code sandstore.lab.serve.mcp}.
 */
@NullMarked
package sandstore.shell.mcp;

import org.jspecify.annotations.NullMarked;
