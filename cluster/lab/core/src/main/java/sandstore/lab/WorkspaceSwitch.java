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

/** Opens and closes the workspace of a lesson, and knows which one is in front. Thread-safe. */
final class WorkspaceSwitch implements Lab.Workspaces {
  private static final Logger LOG = LoggerFactory.getLogger(WorkspaceSwitch.class);

  private record Bound(Workspace workspace, Lab lab) {}

  /** Gets the events of the cluster in front. */
  final ViewListeners frontListeners = new ViewListeners();

  private final LabSettings settings;
  private final Lab following;
  private final Function<Workspace, Lab> binder;
  private final Bound own;
  private volatile Bound front;
  private boolean closed;

  /** Locks the home of the settings. */
  WorkspaceSwitch(LabSettings settings, Lab following, Function<Workspace, Lab> binder) {
    this.settings = settings;
    this.following = following;
    this.binder = binder;
    own = open(settings, binder);
    front = own;
    own.workspace.listeners.forwardTo(frontListeners);
  }

  private static Bound open(LabSettings settings, Function<Workspace, Lab> binder) {
    Workspace workspace = new Workspace(settings);
    return new Bound(workspace, binder.apply(workspace));
  }

  Workspace ownWorkspace() {
    return own.workspace;
  }

  Workspace frontWorkspace() {
    return front.workspace;
  }

  @Override
  public Lab own() {
    return own.lab;
  }

  @Override
  public Lab front() {
    return front.lab;
  }

  @Override
  public Lab following() {
    return following;
  }

  @Override
  public List<Lab> all() {
    Bound first = front;
    return first.equals(own) ? List.of(own.lab) : List.of(first.lab, own.lab);
  }

  @Override
  public boolean hasOwnCluster() {
    return own.lab.cluster().isPresent() || own.workspace.lifecycle.hasData();
  }

  @Override
  public synchronized Lab enterLesson() throws IOException {
    own.workspace.lifecycle.home().requireInPlace();
    if (closed) {
      throw new IOException("the lab has ended");
    }
    Bound next = own;
    try {
      closeLesson();
      LabHome.removeTree(lessonHome());
      next = open(settings.withFolders(lessonHome(), settings.workingFolder()), binder);
    } finally {
      show(next);
    }
    return next.lab;
  }

  @Override
  public synchronized boolean leave(Lab lesson) {
    if (!front.lab.equals(lesson) || front.equals(own)) {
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
    front.workspace.listeners.forwardTo(null);
    front.workspace.close();
    try {
      if (own.workspace.lifecycle.home().isInPlace()) {
        LabHome.removeTree(lessonHome());
      }
    } catch (IOException e) {
      LOG.info("failed to remove the lesson's home; the next lab tries again: {}", e.toString());
    }
  }

  private void show(Bound next) {
    front.workspace.listeners.forwardTo(null);
    front.workspace.extension.setQuiz(null);
    front = next;
    next.workspace.listeners.forwardTo(frontListeners);
  }

  private Path lessonHome() {
    return LabHome.trials(own.lab.home()).resolve("lesson");
  }

  /** Stops both clusters. */
  synchronized void close() {
    closed = true;
    try {
      var unused = leave(front.lab);
    } finally {
      own.workspace.close();
    }
  }
}
