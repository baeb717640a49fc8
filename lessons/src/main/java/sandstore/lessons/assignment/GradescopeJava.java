// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** Tests whether a Java runs in Gradescope's default image, which is Ubuntu 22.04 on x86-64. */
final class GradescopeJava {
  /** The header of an ELF file: 64 bits, and the machine 62. */
  private static final String X86_64 = "7f454c4602.{26}3e00";

  private static final String GLIBC_LOADER = "/lib64/ld-linux-x86-64.so.2\0";
  private static final int NEWEST_GLIBC = 35;

  /** An ELF file names each version of a library that it needs. Those of an ABI began in 2.36. */
  private static final Pattern GLIBC_VERSION =
      Pattern.compile("\0(GLIBC_(?:2\\.([0-9]{1,3})|ABI_\\w+))(?=\0)");

  private GradescopeJava() {}

  /** Throws {@link UsageException} if the Java in this folder would not start there. */
  static void require(Path home) throws IOException {
    Path java = home.resolve("bin/java");
    if (!isProgram(java)) {
      throw refusal(home, "is none");
    }
    if (!Files.readString(java, ISO_8859_1).contains(GLIBC_LOADER)) {
      throw refusal(home, "is for another C library");
    }
    for (Path file : MoreFiles.fileTraverser().depthFirstPreOrder(home.toRealPath())) {
      if (isProgram(file)) {
        Matcher needed = GLIBC_VERSION.matcher(Files.readString(file, ISO_8859_1));
        while (needed.find()) {
          if (needed.group(2) == null || Integer.parseInt(needed.group(2)) > NEWEST_GLIBC) {
            throw refusal(home, "needs " + needed.group(1));
          }
        }
      }
    }
  }

  private static boolean isProgram(Path file) throws IOException {
    return Files.isRegularFile(file)
        && HexFormat.of()
            .formatHex(MoreFiles.asByteSource(file).slice(0, 20).read())
            .matches(X86_64);
  }

  private static UsageException refusal(Path home, String why) {
    return new UsageException(
        "Gradescope needs a Java for Linux on x86-64 with glibc 2.%s, and %s %s; nothing was written"
            .formatted(NEWEST_GLIBC, Style.sanitize(home.toString()), why),
        "unpack the lab's archive for linux-x86_64, and add --java with its folder runtime");
  }
}
