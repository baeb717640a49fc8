// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.google.common.base.CharMatcher;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.lab.CommandSource;
import sandstore.lab.CurrentFolder;
import sandstore.lab.Lab;
import sandstore.lab.Permissions;
import sandstore.shell.input.Completion;
import sandstore.shell.input.FolderListing;
import sandstore.shell.input.RemoteFolder;

/**
 * Completes the page's command line. It works on one line at a time, and skips a line if a newer
 * one has arrived, so typing cannot take the processors from a command. Thread-safe.
 */
final class PageCompletion {
  private static final int MAX_OFFERS = 100;

  private final Lab lab;
  private final AtomicLong requests = new AtomicLong();

  /** One completion, with the whole line that results from it. */
  record LineOffer(String line, String word, String about) {}

  PageCompletion(Lab lab) {
    this.lab = lab;
  }

  /** The completions of the last word; none if the line was skipped. */
  List<LineOffer> offers(String line) {
    long request = requests.incrementAndGet();
    synchronized (this) {
      return request == requests.get() ? complete(line) : List.of();
    }
  }

  private List<LineOffer> complete(String line) {
    var completion =
        new Completion(
            () -> commands(line),
            lab::spec,
            lab::view,
            (path, begin) -> new RemoteFolder(lab).names(CurrentFolder.ROOT.resolve(path), begin),
            (path, begin) -> new FolderListing.Names(List.of(), false),
            lab::timeline);
    return completion.offers(line).stream()
        .limit(MAX_OFFERS)
        .map(offer -> new LineOffer(offer.applyTo(line), offer.shown(), offer.about()))
        .toList();
  }

  /**
   * The first use of a command's signature is slow, so this reads only those whose name can fit.
   */
  private List<String> commands(String line) {
    String letters = line.substring(CharMatcher.inRange('a', 'z').negate().lastIndexIn(line) + 1);
    return lab.commands().stream()
        .filter(name -> name.contains(letters))
        .filter(name ->
            lab.spec(name)
                .filter(spec -> Permissions.allows(CommandSource.Access.PAGE, spec))
                .isPresent())
        .toList();
  }
}
