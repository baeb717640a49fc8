package sandstore.lab;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the active {@link SessionExtension} of a lab, at most one. Thread-safe. */
public final class ExtensionSlot {
  private volatile @Nullable SessionExtension active;

  public Optional<SessionExtension> active() {
    return Optional.ofNullable(active);
  }

  /**
   * Activates the extension.
   *
   * @throws IllegalStateException if another one is active
   */
  public synchronized void install(SessionExtension extension) {
    if (active != null) {
      throw new IllegalStateException("another extension is active");
    }
    active = extension;
  }

  /** Removes and closes the active extension, if there is one. */
  public synchronized void uninstall() {
    Optional<SessionExtension> removed = active();
    active = null;
    removed.ifPresent(SessionExtension::close);
  }
}
