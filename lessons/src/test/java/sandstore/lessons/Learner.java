package sandstore.lessons;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import sandstore.lab.Lab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** Types commands into a lab, and collects the replies without colours. */
public final class Learner {
  private final Lab lab;
  private final List<String> said = Collections.synchronizedList(new ArrayList<>());

  public Learner(Lab lab) {
    this.lab = lab;
  }

  /** What was said meanwhile, and at its end why it did not succeed, if so. */
  public String types(String line) {
    said.clear();
    CommandResult ending = lab.run(line, this::collect);
    if (ending.status() != 0) {
      said.add(ending.message());
    }
    return output();
  }

  /** Everything since the last line was begun. */
  public String output() {
    synchronized (said) {
      return String.join("\n", said);
    }
  }

  public void collect(Reply reply) {
    if (reply instanceof Reply.Result result) {
      result.text().forEach(l -> said.add(Style.strip(l)));
    } else if (reply instanceof Reply.Note note) {
      said.add(Style.strip(note.text()));
    }
  }
}
