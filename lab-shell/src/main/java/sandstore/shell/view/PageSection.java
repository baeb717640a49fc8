// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;

/**
 * Writes one subject of the web page. Each stands beside the terminal's view of that subject, and
 * shares its code.
 */
public interface PageSection {
  /**
   * Gets each event, in order.
   *
   * @param listed false if the event only counts: under load, lists leave events out
   */
  default void add(PageState state, LabEvent event, boolean listed) {}

  /** Writes what depends on the view or on the time. It is called before a frame is sent. */
  default void update(PageState state, ClusterView view, long nanos) {}
}
