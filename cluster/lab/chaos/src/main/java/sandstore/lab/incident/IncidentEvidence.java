// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.incident;

import java.util.BitSet;
import sandstore.lab.event.LabEvent;

/**
 * Remembers which events have shown the open incident. Under load, the lab drops an event after a
 * few minutes, but the user may cite it later. It takes one bit for each event. Thread-safe.
 */
final class IncidentEvidence {
  private final Incident incident;
  private final String place;
  private final long firstOrder;
  private final BitSet shown = new BitSet();

  IncidentEvidence(Incident incident, String place, long firstOrder) {
    this.incident = incident;
    this.place = place;
    this.firstOrder = firstOrder;
  }

  synchronized void observe(LabEvent event) {
    if (isInRange(event.order())
        && incident.isShownBy(
            IncidentTrace.of(event, System.nanoTime(), System.currentTimeMillis()), place)) {
      shown.set((int) (event.order() - firstOrder));
    }
  }

  synchronized boolean includes(long order) {
    return isInRange(order) && shown.get((int) (order - firstOrder));
  }

  private boolean isInRange(long order) {
    return order >= firstOrder && order - firstOrder < Integer.MAX_VALUE;
  }
}
