package sandstore.shell.input;

import java.util.ArrayList;
import java.util.List;

/** Completes paths, one folder at a time. */
final class PathCompletion {
  private PathCompletion() {}

  /**
   * @param root the folder for an empty word: {@code /} in the store
   */
  static List<CompletionOffer> under(FolderListing listing, String current, String root) {
    int slash = current.lastIndexOf('/');
    String parent = slash >= 0 ? current.substring(0, slash + 1) : root;
    FolderListing.Names found = listing.names(parent, current.substring(slash + 1));
    List<CompletionOffer> offers = new ArrayList<>();
    for (String name : found.names()) {
      offers.add(new CompletionOffer(before(parent, name) + name, name, "", !name.endsWith("/")));
    }
    if (found.more()) {
      String common = found.common();
      offers.add(
          new CompletionOffer(
              before(parent, common) + common, "..", "and more; keep typing", false));
    }
    return offers;
  }

  /** A name that begins with a hyphen needs {@code ./}, or it would be an option. */
  private static String before(String parent, String name) {
    return parent.isEmpty() && name.startsWith("-") ? "./" : parent;
  }
}
