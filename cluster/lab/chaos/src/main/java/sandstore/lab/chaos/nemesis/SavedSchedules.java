// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.nemesis;

import sandstore.lab.output.OutputKind;

/** Recognises the files that {@link Schedule#json} has written. */
public final class SavedSchedules {
  /** By the layout and the order of the first fields. */
  public static final OutputKind KIND =
      OutputKind.beginning(
          "\\{\n  \"version\" : 1,\n  \"seed\" : -?\\d+,\n  \"topology\" : \"\\w+\",\n  \"nodes\" : ");

  private SavedSchedules() {}
}
