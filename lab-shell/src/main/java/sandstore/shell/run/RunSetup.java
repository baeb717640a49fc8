// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import sandstore.lab.LabSettings;

/**
 * What all trials of one {@code lab run} share.
 *
 * @param command the program and its arguments
 * @param scriptName the script's file name, for messages
 * @param settings prepares a new home folder, and returns the settings of its lab
 * @param report gets the lines for the user
 */
public record RunSetup(
    List<String> command,
    String scriptName,
    Function<Path, LabSettings> settings,
    Consumer<String> report) {}
