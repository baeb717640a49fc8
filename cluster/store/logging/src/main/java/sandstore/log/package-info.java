/**
 * Writes the log of a process to one file, and nothing to the terminal.
 *
 * <p>Java code configures Logback before the first logger is created. By default, Logback searches
 * every jar for a configuration and loads two hundred classes to parse a pattern. That takes a
 * sixth of a node's start time. A program that embeds the client and never calls {@link
 * LogFile#open} keeps its own configuration.
 */
@NullMarked
package sandstore.log;

import org.jspecify.annotations.NullMarked;
