package sandstore.lab;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import sandstore.lab.syntax.UsageException;

/**
 * Holds the active {@link SessionExtension} of a lab, at most one, and a quiz in front of it.
 * Thread-safe.
 */
public final class ExtensionSlot {
  private volatile @Nullable SessionExtension active;

  private volatile @Nullable SessionExtension quiz;

  /**
   * The extension that shows its position and gets the answers: the quiz, or else the active one.
   */
  public Optional<SessionExtension> front() {
    return Optional.ofNullable(quiz).or(this::active);
  }

  /** Puts a quiz in front of the active extension; null removes it. */
  public void setQuiz(@Nullable SessionExtension next) {
    quiz = next;
  }

  /** Asks the quiz, and then the active extension. */
  Optional<UsageException> veto(CommandSpec command) {
    return Optional.ofNullable(quiz)
        .flatMap(open -> open.veto(command))
        .or(() -> active().flatMap(extension -> extension.veto(command)));
  }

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
    quiz = null;
    active = extension;
  }

  /** Removes and closes the active extension, if there is one. */
  public synchronized void uninstall() {
    Optional<SessionExtension> removed = active();
    active = null;
    removed.ifPresent(SessionExtension::close);
  }
}
