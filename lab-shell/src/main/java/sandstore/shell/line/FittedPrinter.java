package sandstore.shell.line;

import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.shell.reply.ReplyPrinter;

/** Passes replies to another printer, with results as wide as the terminal. */
record FittedPrinter(ReplyPrinter printer, FullScreen views, TerminalOutput output)
    implements ReplyPrinter {
  @Override
  public void accept(Reply reply) {
    if (reply instanceof Reply.Result r && !r.json()) {
      printer.accept(
          new Reply.Result(r.kind(), r.value(), views.lines(r, output.columns()), false));
    } else {
      printer.accept(reply);
    }
  }

  @Override
  public void ended(CommandResult outcome) {
    printer.ended(outcome);
  }
}
