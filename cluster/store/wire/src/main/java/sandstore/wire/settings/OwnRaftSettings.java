// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The learner's program that replaces SOFAJRaft in a cluster. A node gets it in its command line
 * and never from a file, so that opening a home cannot start a program.
 *
 * @param command a line for {@code sh}
 * @param folder the working folder of the program
 * @param scripted the nodes have no timers and send nothing, and the lab gives them each input
 */
public record OwnRaftSettings(String command, Path folder, boolean scripted) {
  /**
   * The format of such a home. No other home ever gets this number, and its operations have format
   * 7.
   */
  public static final int FORMAT = 8;

  /** The subfolder of a node that holds term, vote and log. */
  public static final String FOLDER = "own-raft";

  private static final String PROPERTY = "sandstore.ownRaft";

  /** The JVM flag for a node. It is ASCII, because the node may have another locale. */
  public String flag() {
    return "-D"
        + PROPERTY
        + "="
        + URLEncoder.encode(command, UTF_8)
        + ","
        + URLEncoder.encode(folder.toString(), UTF_8)
        + ","
        + scripted;
  }

  /** The settings from the flag of this process; empty without the flag. */
  public static Optional<OwnRaftSettings> ofThisProcess() {
    String[] parts = System.getProperty(PROPERTY, "").split(",", -1);
    return parts.length != 3
        ? Optional.empty()
        : Optional.of(
            new OwnRaftSettings(
                URLDecoder.decode(parts[0], UTF_8),
                Path.of(URLDecoder.decode(parts[1], UTF_8)),
                Boolean.parseBoolean(parts[2])));
  }
}
