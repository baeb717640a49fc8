package sandstore.lab.command.shared;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.proto.Quota;
import sandstore.proto.ReadStamp;
import sandstore.wire.text.English;

/** Paths in the store, and descriptions of its files. */
public final class RemoteFiles {
  private static final int PAGE = 1000;

  private RemoteFiles() {}

  /** An absolute path: {@code a/} becomes {@code /a}. */
  public static String path(String typed) {
    String path = typed.startsWith("/") ? typed : "/" + typed;
    boolean slash = path.length() > 1 && path.endsWith("/") && !path.endsWith("//");
    return slash ? path.substring(0, path.length() - 1) : path;
  }

  /**
   * The path as the store writes it. Names with the same composed form (NFC) are one name there.
   */
  public static String canonical(String typed) {
    return Normalizer.normalize(path(typed), Normalizer.Form.NFC);
  }

  /**
   * The path that a file gets. A slash at the end of what was typed means a folder.
   *
   * @param name of the file in that folder; empty if it has none
   * @throws UsageException if a folder was typed, and the file has no name
   */
  public static String target(String typed, String name) {
    if (typed.endsWith("/") && name.isEmpty()) {
      throw new UsageException(
          Style.sanitize(typed) + " is a folder", "name the file in it: " + typed + "NAME");
    }
    return path(typed.endsWith("/") ? typed + name : typed);
  }

  /** The path of a name in a folder. */
  public static String in(String folder, String name) {
    return folder.endsWith("/") ? folder + name : folder + "/" + name;
  }

  /** The folder that holds a path. */
  public static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** A path as the user must type it, for a hint. */
  public static String typed(String path) {
    String shown = Style.sanitize(path);
    return shown.matches("[\\p{L}\\p{N}/._%+-]+")
        ? shown
        : "'" + shown.replace("'", "'\"'\"'") + "'";
  }

  /** The last name of a path. */
  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** {@code /big: 286 MiB in 36 chunks, version 2}. */
  public static String describe(FileInfo info) {
    String path = Style.STRONG.of(Style.sanitize(info.getPath()));
    if (!info.getFolder()) {
      String chunks = English.count(info.getChunkCount(), "chunk");
      String length = ByteSizes.of(info.getLength());
      return path + ": " + length + " in " + chunks + ", version " + info.getVersion();
    }
    Quota quota = info.getQuota();
    return "%s: a folder with %s; in total %s%s, %s%s"
        .formatted(
            path,
            English.count(info.getEntries(), "entry"),
            English.count(info.getFilesBelow(), "file"),
            quota.hasFiles() ? " (quota " + quota.getFiles() + ")" : "",
            ByteSizes.of(info.getBytesBelow())
                + (info.getOlderBytes() == 0
                    ? ""
                    : ", and " + ByteSizes.of(info.getOlderBytes()) + " in older versions"),
            quota.hasBytes() ? " (quota " + ByteSizes.of(quota.getBytes()) + ")" : "");
  }

  /** How old the answer of a node is that read its own state. */
  public static String staleness(ReadStamp stamp) {
    return Style.WARN.of(
        "stale: %s had applied entry %s, and last heard from a leader %s ms ago"
            .formatted(stamp.getNode(), stamp.getAppliedIndex(), stamp.getAgeMillis()));
  }

  /** All entries of a folder. The folder may change between two pages. */
  public static List<FileInfo> entries(StoreClient client, String folder, Call call)
      throws InterruptedException {
    List<FileInfo> entries = new ArrayList<>();
    ListResponse page;
    do {
      String after = entries.isEmpty() ? "" : name(entries.get(entries.size() - 1).getPath());
      page = client.list(folder, after, PAGE, call);
      entries.addAll(page.getEntriesList());
    } while (page.getMore());
    return entries;
  }
}
