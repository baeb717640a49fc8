// SPDX-License-Identifier: Apache-2.0
package sandstore.broken;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A source file of the product with one passage replaced.
 *
 * @param mistake what it then does wrong
 * @param passage stands there exactly once
 */
public record SourceChange(String mistake, Path source, String passage, String instead) {
  /** Compiles it into a folder, which must stand before the product's own classes. */
  public void compile(Path classes) throws IOException {
    String text = Files.readString(source, UTF_8);
    int at = text.indexOf(passage);
    if (at < 0 || text.indexOf(passage, at + 1) >= 0) {
      throw new AssertionError(
          mistake + ": this passage has to be in " + source + " exactly once: " + passage);
    }
    Path changed = Files.createDirectories(classes.resolveSibling(classes.getFileName() + ".src"));
    Path file = changed.resolve(String.valueOf(source.getFileName()));
    Files.writeString(
        file, text.substring(0, at) + instead + text.substring(at + passage.length()), UTF_8);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter problems = new StringWriter();
    boolean compiled =
        compiler
            .getTask(
                problems,
                null,
                null,
                List.of(
                    "-d",
                    Files.createDirectories(classes).toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    "-proc:none",
                    "-nowarn",
                    "--release",
                    "25"),
                null,
                compiler.getStandardFileManager(null, null, UTF_8).getJavaFileObjects(file))
            .call();
    if (!compiled) {
      throw new AssertionError(mistake + " does not compile:\n" + problems);
    }
  }
}
