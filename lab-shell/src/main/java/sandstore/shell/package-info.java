// SPDX-License-Identifier: Apache-2.0

/**
 * The user interfaces of the lab. The program {@code lab} starts in {@link sandstore.shell.Main}.
 *
 * <p>They are the prompt, scripts, live views, the web page and MCP. All of them run commands
 * through a {@link sandstore.lab.LabSession}, so they show the same state.
 *
 * <p>This package chooses one: the prompt ({@link sandstore.shell.line}) if there is a terminal,
 * else a {@link sandstore.shell.Script} with commands from {@code -c}, a file, or standard input.
 * An error before the first command, such as a wrong option, is one line on standard error and exit
 * status 2. Nothing is changed then.
 *
 * <p>With {@code lab attach} the same user interfaces use the lab of another process.
 *
 * <p>The log never goes to the terminal: {@link sandstore.log.LogFile} writes it to a file in the
 * lab's home.
 */
@NullMarked
package sandstore.shell;

import org.jspecify.annotations.NullMarked;
