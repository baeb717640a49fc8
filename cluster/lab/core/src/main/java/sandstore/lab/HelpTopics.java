// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.List;

/**
 * Provides texts other than those of commands for {@link CommandSearch}. {@link
 * java.util.ServiceLoader} finds the providers.
 */
public interface HelpTopics {
  /**
   * A term that {@code help} explains: its names, the first being its title, and its explanation.
   */
  record Topic(List<String> names, String text) {}

  /** All terms of this provider. */
  List<Topic> topics();
}
