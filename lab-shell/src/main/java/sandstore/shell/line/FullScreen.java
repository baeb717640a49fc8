package sandstore.shell.line;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jline.reader.LineReader;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import sandstore.lab.reply.Reply;

/** Shows some results on the whole terminal. */
public interface FullScreen {
  /** Prints all results. */
  FullScreen NONE = (result, host) -> {};

  /**
   * What the prompt lends to a view.
   *
   * @param readers makes a line reader like the prompt's for another terminal
   * @param scrollback takes lines that are printed above the prompt when the view has closed
   * @param notes gets a line when a job that was started at the prompt ends
   * @param printTicks adds a lesson's waiting ticks to the scrollback
   * @param unfinished takes the thread of a command that outlasts the view; the prompt waits for it
   */
  record Host(
      Terminal terminal,
      Function<Terminal, LineReader> readers,
      Consumer<String> scrollback,
      Queue<String> notes,
      Runnable printTicks,
      Consumer<Thread> unfinished) {}

  /** If the line must run inside a view, returns the action that opens that view. */
  default Optional<Consumer<Host>> viewFor(String line, Size terminal) {
    return Optional.empty();
  }

  /**
   * The result as lines for the prompt.
   *
   * @param columns of the terminal
   */
  default List<String> lines(Reply.Result result, int columns) {
    return result.text();
  }

  /** Whether this result needs the whole terminal. */
  default boolean wants(Reply.Result result) {
    return false;
  }

  /** The command that opens a view, if the lesson's next step must be done there. */
  default Optional<String> requiredView(Size terminal) {
    return Optional.empty();
  }

  /** Whether the line changes the cluster. */
  default boolean changesCluster(String line) {
    return false;
  }

  /** Shows a result until the user leaves, and then restores the terminal. */
  void show(Reply.Result result, Host host);
}
