// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.event.ViewListeners;
import sandstore.lab.process.LabHome;

/**
 * The user's own cluster, and that of a lesson. A lesson has a temporary home, so it cannot change
 * the user's cluster, which keeps running.
 *
 * <ul>
 *   <li>The workspace <i>in front</i> is the lesson's, or else the user's. Terminals show it, and
 *       their commands reach it.
 *   <li>A command gets a {@link Lab} that is bound to the workspace in which it began. So a job, a
 *       workload or a nemesis stays with its cluster when another one comes to the front.
 * </ul>
 *
 * Thread-safe.
 */
public final class Workspaces {
  /** Says that the user's workspace is in front again. */
  public static final String BACK = "commands reach your own cluster again";

  private static final Logger LOG = LoggerFactory.getLogger(Workspaces.class);

  /** Gets the events of the cluster in front. */
  final ViewListeners frontListeners = new ViewListeners();

  private final LabSettings settings;
  private final Lab following;
  private final Function<Workspace, LocalLab> binder;
  private final LocalLab own;
  private volatile LocalLab front;
  private boolean closed;

  Workspaces(LabSettings settings, Lab following, Function<Workspace, LocalLab> binder) {
    this.settings = settings;
    this.following = following;
    this.binder = binder;
    own = binder.apply(new Workspace(settings));
    front = own;
    own.workspace().listeners.forwardTo(frontListeners);
  }

  /** The lab that is bound to the user's cluster. */
  public LocalLab own() {
    return own;
  }

  /** The lab that is bound to the workspace that is in front now. */
  public LocalLab front() {
    return front;
  }

  /** The lab that always uses the workspace in front. */
  public Lab following() {
    return following;
  }

  /** The bound lab of each workspace, the one in front first. */
  public List<Lab> all() {
    LocalLab first = front;
    return first.equals(own) ? List.of(own) : List.of(first, own);
  }

  /** Whether the user has a cluster of her own, up or not. */
  public boolean hasOwnCluster() {
    return own.cluster().isPresent() || own.lifecycle().hasData();
  }

  /** Brings an empty workspace for a lesson to the front. It replaces that of another lesson. */
  public synchronized Lab enterLesson() throws IOException {
    own.lifecycle().home().requireInPlace();
    if (closed) {
      throw new IOException("the lab has ended");
    }
    closeLesson();
    try {
      LabHome.removeTree(lessonHome());
      show(
          binder.apply(
              new Workspace(settings.withFolders(lessonHome(), settings.workingFolder()))));
    } catch (IOException | RuntimeException e) {
      show(own);
      throw e;
    }
    return front;
  }

  /**
   * Ends a lesson, deletes its cluster, and brings the user's workspace to the front.
   *
   * @param lesson what {@link #enterLesson} has returned
   * @return false if that lesson has ended already
   */
  public synchronized boolean leave(Lab lesson) {
    if (!front.equals(lesson) || front.equals(own)) {
      return false;
    }
    try {
      closeLesson();
    } finally {
      show(own);
    }
    return true;
  }

  private void closeLesson() {
    if (front.equals(own)) {
      return;
    }
    front.workspace().listeners.forwardTo(null);
    front.workspace().close();
    try {
      if (own.lifecycle().home().isInPlace()) {
        LabHome.removeTree(lessonHome());
      }
    } catch (IOException e) {
      LOG.info("failed to remove the lesson's home; the next lab tries again: {}", e.toString());
    }
  }

  private void show(LocalLab next) {
    front.workspace().listeners.forwardTo(null);
    front.extension().setQuiz(null);
    front = next;
    next.workspace().listeners.forwardTo(frontListeners);
  }

  private Path lessonHome() {
    return LabHome.trials(own.home()).resolve("lesson");
  }

  /** Stops both clusters. */
  synchronized void close() {
    closed = true;
    try {
      var unused = leave(front);
    } finally {
      own.workspace().close();
    }
  }
}
