// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.glossary;

import java.util.List;

/**
 * One entry of the glossary.
 *
 * @param names the first is its title
 * @param signs of the live views that stand for it
 * @param example see {@link TermExample}
 * @param line a command to try
 * @param lesson the id of the lesson that is closest to it
 * @param source a paper or book, with the section
 */
public record Term(
    List<String> names,
    List<String> signs,
    String meaning,
    String example,
    String line,
    String lesson,
    String source) {
  public String title() {
    return names.get(0);
  }
}
