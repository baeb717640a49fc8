package sandstore.shell.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import sandstore.lab.command.observe.Why;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.serve.S3Command;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.RequestServed;

final class S3CompletionTest {
  private static final FolderListing STORE =
      (path, begin) ->
          new FolderListing.Names(
              path.equals("/") ? List.of("demo/", "file") : List.of("%self", "a/", "note"), false);

  /** Each second event is a request. */
  private record Events(long first, long last) implements EventTimeline {
    @Override
    public Optional<LabEvent> event(long order) {
      Event.Builder event = Event.newBuilder();
      if (order % 2 == 0) {
        event.setRequestServed(RequestServed.newBuilder().setId("r" + order / 2));
      }
      return Optional.of(new LabEvent(order, 0, event.build()));
    }

    @Override
    public ClusterView viewAt(long order) {
      return ClusterView.EMPTY;
    }
  }

  private static List<String> offered(String typed) {
    Completion completion =
        new Completion(
            List::of,
            name ->
                Optional.of(
                    new CommandLine(name.equals("s3") ? new S3Command() : new Why())
                        .getCommandSpec()),
            () -> ClusterView.EMPTY,
            STORE,
            STORE,
            () -> Optional.of(new Events(1, 5)));
    return completion.offers(typed).stream().map(CompletionOffer::value).toList();
  }

  @Test
  void bucketsAndThenKeys() {
    assertThat(offered("s3 ls ")).containsExactly("s3://demo/");
    assertThat(offered("s3 get s3://d")).containsExactly("s3://demo/");
    assertThat(offered("s3 get s3://demo/")).containsExactly("s3://demo/a/", "s3://demo/note");
  }

  @Test
  void theLatestRequestsComeFirst() {
    assertThat(offered("why re")).containsExactly("request");
    assertThat(offered("why request ")).containsExactly("r2", "r1");
  }
}
