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

  /**
   * Writes what depends on the view or on the time. It is called before a frame is sent, but only
   * twice a second for frames that have nothing but heartbeats.
   */
  default void update(PageState state, ClusterView view, long nanos) {}

  /** Writes what heartbeats change. It is called before each frame. */
  default void updateHeartbeats(PageState state, ClusterView view) {}
}
