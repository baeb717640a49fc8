package sandstore.shell;

import java.util.List;
import java.util.function.Function;
import org.jline.reader.LineReader;
import org.jline.terminal.Terminal;
import sandstore.lab.LabSession;
import sandstore.lab.reply.Reply;
import sandstore.shell.line.FullScreen;
import sandstore.shell.view.command.WatchCommand;
import sandstore.shell.view.terminal.Watch;

/**
 * Opens a live view when {@code watch} is typed at the prompt. Prompt and views do not depend on
 * each other.
 */
record LabViews(LabSession lab) implements FullScreen {

  @Override
  public boolean wants(Reply.Result result) {
    return result.kind().equals("watch") && !Boolean.TRUE.equals(result.fields().get("once"));
  }

  @Override
  public List<String> lines(Reply.Result result, int columns) {
    return result.kind().equals("watch")
        ? WatchCommand.fitted(result, lab, columns)
        : result.text();
  }

  @Override
  public void show(Reply.Result asked, Terminal terminal, Function<Terminal, LineReader> readers) {
    Watch.lab(
        lab,
        terminal,
        readers,
        String.valueOf(asked.fields().get("view")),
        String.valueOf(asked.fields().get("theme")),
        Boolean.TRUE.equals(asked.fields().get("ascii")));
  }
}
