// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.ViewListeners;

/** One cluster, with the jobs, the listeners, the lesson and the server that belong to it. */
final class Workspace {
  final Jobs jobs = new Jobs();
  final ViewListeners listeners = new ViewListeners();
  final ExtensionSlot extension = new ExtensionSlot();
  final AtomicReference<@Nullable LabServer> server = new AtomicReference<>();
  final ClusterLifecycle lifecycle;

  /** Locks the home of the settings. */
  Workspace(LabSettings settings) {
    lifecycle = new ClusterLifecycle(settings, listeners, jobs);
  }

  /** Interrupts a start that is in progress, stops the cluster, and unlocks its home. */
  void close() {
    LabServer running = server.getAndSet(null);
    if (running != null) {
      running.close();
    }
    lifecycle.interruptStart();
    try {
      extension.uninstall();
    } finally {
      jobs.cancelAll();
      lifecycle.close();
    }
  }
}
