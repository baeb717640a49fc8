package sandstore.gateway.s3;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.ListResponse;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.clock.RealTime;
import sandstore.wire.object.ObjectKeys;

/**
 * Unfinished multipart uploads in the store. Each is a folder {@code /%uploads/BUCKET/ID} with a
 * file for each part, and an empty file with the key and the metadata.
 */
@RealTime("the id of an upload contains the time of day")
public final class UploadFolders {
  private static final Logger LOG = LoggerFactory.getLogger(UploadFolders.class);

  private static final Call CLEAN_UP = new Call(Optional.empty(), S3Handler.TIMEOUT, false);

  private UploadFolders() {}

  static String of(String bucket) {
    return ObjectKeys.UPLOADS + "/" + bucket;
  }

  /** Ids sort by the time at which they were made. */
  static String newId() {
    return HexFormat.of().toHexDigits(System.currentTimeMillis())
        + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  static boolean isId(String text) {
    return text.matches("[0-9a-f]{32}");
  }

  static String id(FileInfo folder) {
    return folder.getPath().substring(folder.getPath().lastIndexOf('/') + 1);
  }

  static List<FileInfo> children(StoreClient store, String folder, Call call)
      throws InterruptedException {
    List<FileInfo> entries = new ArrayList<>();
    try {
      ListResponse page;
      do {
        page =
            store.list(
                folder, entries.isEmpty() ? "" : id(entries.get(entries.size() - 1)), 0, call);
        entries.addAll(page.getEntriesList());
      } while (page.getMore());
    } catch (DefiniteFailure e) {
      if (!isMissing(e)) {
        throw e;
      }
    }
    return entries;
  }

  static boolean isMissing(StoreException e) {
    return e.code() == Failure.Code.NOT_FOUND || e.code() == Failure.Code.NOT_A_FOLDER;
  }

  /**
   * Removes a folder after a change that has succeeded. A failure must not hide that success; the
   * folder then stays until a client aborts its upload.
   */
  static void tidy(StoreClient store, String folder) throws InterruptedException {
    try {
      store.remove(folder, true, CLEAN_UP);
    } catch (StoreException e) {
      LOG.debug("{} was not removed: {}", folder, e.getMessage());
    }
  }
}
