// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import sandstore.lab.process.OwnFiles;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/**
 * Gives a deployment of version 1.3 or older its records, once. Those versions kept none, so the
 * files that each of their deployments replaced are adopted as they are.
 */
final class ReleasedDeployment {
  private static final String HAS_RECORDS = "the deployment has records";
  private static final String NOTICE = "lab deploy writes this file again each time";

  private ReleasedDeployment() {}

  /** Marks a new deployment, which adopts nothing. */
  static void markCurrent(Path folder) throws IOException {
    new OwnFiles(folder).claim(HAS_RECORDS);
  }

  static void upgrade(Path folder, Platform platform) throws IOException {
    OwnFiles own = new OwnFiles(folder);
    if (own.hasClaimed(HAS_RECORDS)) {
      return;
    }
    ClusterFile file = ClusterFile.read(folder);
    List<NodeId> anyNode =
        IntStream.rangeClosed(1, ClusterFile.MAX_NODES).mapToObj(NodeId::of).toList();
    List<String> names = new ArrayList<>(platform.generatedFiles(file, anyNode));
    names.add(Deployment.OPTIONS_FILE);
    if (textOf(file.file()).equals(file.text())) {
      names.add(ClusterFile.NAME);
    }
    for (String name : names) {
      Path path = folder.resolve(name);
      boolean hadNotice = name.equals(SshPlatform.SCRIPT) || name.endsWith(".yaml");
      if (Files.isRegularFile(path) && (!hadNotice || textOf(path).contains(NOTICE))) {
        own.adopt(name);
      }
    }
    markCurrent(folder);
  }

  private static String textOf(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}
