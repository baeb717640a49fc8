package sandstore.shell.view;

import java.util.List;
import sandstore.shell.view.draw.Canvas;

/**
 * One picture of the cluster: a pure function of a moment and of the user's options. Each view is
 * one class with {@code @AutoService(View.class)}.
 */
public interface View {
  /**
   * Texts about the view.
   *
   * @param name as typed after {@code watch}
   * @param number its key: 0, 1, ..
   * @param about one line for the help
   * @param keys keys of this view, in a few words
   */
  record Info(String name, int number, String about, String keys) {}

  Info info();

  default String name() {
    return info().name();
  }

  /** The meaning of its signs, the most visible ones first. */
  List<LegendEntry> legend();

  void draw(Canvas canvas, Moment moment, ViewOptions options);

  /** Handles a key that is not the same in all views. */
  default ViewOptions press(ViewOptions options, KeyPress key, Moment moment) {
    return options;
  }

  /** The view in sentences, for screen readers. */
  List<String> describe(Moment moment);
}
