// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.google.common.base.Splitter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import sandstore.lab.reply.ResultKind;

/**
 * The folder of the store that {@code cd} has chosen for one terminal.
 *
 * @param cluster the id of its cluster; in any other cluster, the terminal is in the root folder
 * @param previous the folder for {@code cd -}
 */
@ResultKind("cd")
@JsonPropertyOrder(alphabetic = true)
public record CurrentFolder(String cluster, String path, String previous) {
  public static final CurrentFolder ROOT = new CurrentFolder("", "/", "/");

  /**
   * Makes a path absolute, and resolves {@code .} and {@code ..} at its start. A slash at its end
   * stays. The store judges the other names.
   */
  public String resolve(String typed) {
    if (typed.startsWith("/")) {
      return typed;
    }
    if (typed.isEmpty()) {
      return "/"; // an empty variable of a script must not name this folder
    }
    List<String> folder = new ArrayList<>(Splitter.on('/').omitEmptyStrings().splitToList(path));
    Deque<String> names = new ArrayDeque<>(Splitter.on('/').splitToList(typed));
    while (".".equals(names.peek()) || "..".equals(names.peek())) {
      if (names.remove().equals("..") && !folder.isEmpty()) {
        folder.remove(folder.size() - 1);
      }
    }
    folder.add(String.join("/", names));
    return "/" + String.join("/", folder);
  }
}
