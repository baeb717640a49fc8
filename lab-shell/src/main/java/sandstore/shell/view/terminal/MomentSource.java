package sandstore.shell.view.terminal;

import sandstore.lab.LabSession;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;

/** Supplies moments: from a running lab, or from a recording. */
public interface MomentSource {
  /** The newest moment. */
  Moment newest();

  /** The view is frozen at this event; 0 = live. A recording stops there. */
  default void frozenAt(long order) {}

  /** Takes keys that the views do not use. */
  default void press(KeyPress key) {}

  /** The process continues after Ctrl-Z. */
  default void onContinue() {}

  /** Why there are no more moments; empty while there are. */
  default String ended() {
    return "";
  }

  /** Moments of a running lab. */
  static MomentSource of(LabSession lab) {
    return new MomentSource() {
      @Override
      public Moment newest() {
        return Moment.live(lab);
      }

      @Override
      public void onContinue() {
        lab.onContinue();
      }

      @Override
      public String ended() {
        return lab.endReason().orElse("");
      }
    };
  }
}
