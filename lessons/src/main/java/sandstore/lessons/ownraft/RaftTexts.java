// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.util.List;
import sandstore.lab.text.ResourceText;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.ownraft.search.RaftStage;

/**
 * The skeletons, and the task and hints of each stage. They are resources of the module {@code
 * own-raft/core}.
 */
final class RaftTexts {
  private RaftTexts() {}

  static String skeleton(ProgramLanguage language) {
    return ResourceText.of(RaftStage.class, language.resource());
  }

  /** What the runs of a stage add. */
  static String subject(RaftStage stage) {
    return switch (stage) {
      case ELECTION -> "network faults";
      case REPLICATION -> "writes";
      case COMMIT -> "commits";
      case RESTART -> "restarts";
    };
  }

  static String title(RaftStage stage) {
    return "stage " + stage.number() + " of " + RaftStage.values().length + ", " + stage;
  }

  /** In Markdown. */
  static String task(RaftStage stage) throws IOException {
    return "**Your task in " + title(stage) + "**\n\n" + parts(stage).get(0);
  }

  /** In Markdown. */
  static String hints(RaftStage stage) throws IOException {
    return "**Hints for " + title(stage) + "**\n\n" + parts(stage).get(1);
  }

  private static List<String> parts(RaftStage stage) throws IOException {
    return Splitter.on("## Hints").trimResults().splitToList(read(stage + ".md"));
  }

  private static String read(String name) throws IOException {
    return ResourceText.of(RaftStage.class, "/own-raft/" + name);
  }
}
