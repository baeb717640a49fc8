package sandstore.shell.input;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import sandstore.lab.LabSession;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.CommandLineParser;

/** Lists folders of the store with the command {@code ls}. */
public record RemoteFolder(LabSession lab) implements FolderListing {

  @Override
  public Names names(String path, String begin) {
    if (lab.view().topology().isEmpty()) {
      return Names.NONE;
    }
    String folder =
        path.length() > 1 ? path.substring(0, path.length() - 1) : path.isEmpty() ? "." : path;
    return BoundedLookup.ask(
        () -> new PagedNames((after, limit) -> page(folder, after, limit)).beginning(begin));
  }

  /** After {@code cd}, completions are relative. */
  @Override
  public String start() {
    List<Reply> replies = new CopyOnWriteArrayList<>();
    var unused = lab.run("pwd", replies::add);
    return replies.stream()
            .anyMatch(r -> r instanceof Reply.Result pwd && !"/".equals(pwd.fields().get("path")))
        ? ""
        : "/";
  }

  private Names page(String folder, String after, int limit) {
    String ls = "ls --stale --limit %s --timeout %sms".formatted(limit, BoundedLookup.MILLIS);
    String from = CommandLineParser.quoted("--after=" + after);
    List<Reply> replies = new CopyOnWriteArrayList<>();
    var unused = lab.run(ls + " " + from + " " + CommandLineParser.quoted(folder), replies::add);
    List<String> names = new ArrayList<>();
    boolean more = false;
    for (Reply.Result result : Iterables.filter(replies, Reply.Result.class)) {
      names.addAll(names(result));
      more = Boolean.TRUE.equals(result.fields().get("more"));
    }
    return new Names(names, more);
  }

  private static List<String> names(Reply.Result result) {
    List<String> names = new ArrayList<>();
    if (result.fields().get("entries") instanceof List<?> entries) {
      for (Object entry : entries) {
        if (entry instanceof Map<?, ?> file && file.get("path") instanceof String path) {
          boolean folder = Boolean.TRUE.equals(file.get("folder"));
          names.add(path.substring(path.lastIndexOf('/') + 1) + (folder ? "/" : ""));
        }
      }
    }
    return names;
  }
}
