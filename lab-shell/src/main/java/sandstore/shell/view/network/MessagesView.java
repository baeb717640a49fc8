package sandstore.shell.view.network;

import com.google.auto.service.AutoService;
import java.util.List;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.LegendEntry;
import sandstore.shell.view.Moment;
import sandstore.shell.view.View;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.draw.Canvas;

/**
 * A space-time diagram: a lane for each node, a row for each event, time flows down. An arrow goes
 * from the sending of a request to its arrival, and a dotted arrow back for the reply. A cross
 * marks a lost message.
 */
@AutoService(View.class)
public final class MessagesView implements View {
  private static final int REACH = 6_000;

  @Override
  public Info info() {
    return new Info(
        "messages", 3, "each message, from sender to receiver", "up down: scroll  b: heartbeats");
  }

  @Override
  public ViewOptions press(ViewOptions options, KeyPress key, Moment moment) {
    int up = key.rowsUp(3, 30);
    return up == 0 ? options : options.freeze(moment).at(options.down() + up);
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of(
        new LegendEntry("3.250", "seconds since the first event; time flows down"),
        new LegendEntry("──▸ ··▸", "a call, from its sender to its receiver; its reply"),
        new LegendEntry("put ok", "a client's outcome (cat is a get); no arrow for its reply"),
        new LegendEntry("╳  ‖", "lost on the way; held until deliver or drop names it"),
        new LegendEntry("[A node1.3]", "its kind and its name; A' is the reply to A"),
        new LegendEntry("A", "AppendEntries: the leader sends entries of its log"),
        new LegendEntry("H V P", "Heartbeat, RequestVote, PreVote (could I win?)"),
        new LegendEntry("Propose", "a client asks for a change; CommitFile, for a new version"),
        new LegendEntry("PlanUpload", "a client asks which nodes get its chunks"),
        new LegendEntry(
            "Stat, Manifest", "a client asks for a file's size, for its list of chunks"),
        new LegendEntry("StatChunks", "the leader checks that a node has the chunks"),
        new LegendEntry("WriteChunk", "a node gets the bytes of a chunk; ReadChunk, it sends them"),
        new LegendEntry(
            "ReportLatencies", "how fast nodes answered; Report, a node's list of chunks"),
        new LegendEntry("Vouch", "a node that starts asks whether it has lost data"),
        new LegendEntry("r7 200", "the S3 server answered request r7; see why request r7"),
        new LegendEntry("t3 5..7", "term 3, entries 5 to 7"),
        new LegendEntry("┃ ┆ ┊", "the node leads, is a candidate, is paused"),
        new LegendEntry("for node3", "the node votes for node3"),
        new LegendEntry("yes no", "a vote that was granted, refused"),
        new LegendEntry("ok refused", "the call succeeded; entries do not fit the follower's log"));
  }

  @Override
  public void draw(Canvas canvas, Moment moment, ViewOptions options) {
    String title = "Messages" + (options.has(Flag.ROUTINE) ? "" : ", without heartbeats");
    Canvas inside = canvas.panel(title);
    String reply = moment.view().nodes().size() < LinkMatrix.MIN_NODES ? "··▸ reply" : "cl client";
    canvas.footer("─▸ call  " + reply + "  ╳ lost  ‖ held  ┃ leads  ┊ paused ");
    new Diagram(moment, options).draw(inside);
  }

  @Override
  public List<String> describe(Moment moment) {
    List<String> lines = moment.sentences(20, REACH, e -> RpcCall.notable(e.event()));
    return lines.isEmpty() ? List.of("Only heartbeats were sent recently.") : lines;
  }
}
