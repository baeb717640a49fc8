/**
 * Writes the log of a process to one file, and nothing to the terminal.
 *
 * <p>Java code configures Logback before the first logger is created, so no process parses XML or a
 * pattern at its start. A program that embeds the client and never calls {@link LogFile#open} keeps
 * its own configuration.
 */
@NullMarked
package sandstore.log;

import org.jspecify.annotations.NullMarked;
