// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import io.nayuki.qrcodegen.QrCode;
import java.util.ArrayList;
import java.util.List;

/** Draws a QR code for a terminal: two rows of the code in each line, black on white. */
final class QrPicture {
  private static final int BORDER = 2;
  private static final String BLOCKS = "█▄▀ ";

  private QrPicture() {}

  /**
   * The blocks are the white parts, so that the code also works on a dark terminal without colours.
   */
  static List<String> of(String text) {
    QrCode code = QrCode.encodeText(text, QrCode.Ecc.LOW);
    List<String> lines = new ArrayList<>();
    for (int y = -BORDER; y < code.size + BORDER; y += 2) {
      StringBuilder line = new StringBuilder("\u001b[97;40m");
      for (int x = -BORDER; x < code.size + BORDER; x++) {
        line.append(
            BLOCKS.charAt((code.getModule(x, y) ? 1 : 0) + (code.getModule(x, y + 1) ? 2 : 0)));
      }
      lines.add(line + "\u001b[0m");
    }
    return lines;
  }
}
