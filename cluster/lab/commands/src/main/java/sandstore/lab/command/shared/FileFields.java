package sandstore.lab.command.shared;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.ResultKind;
import sandstore.proto.FileInfo;
import sandstore.proto.Quota;

/**
 * A file or a folder of the store.
 *
 * @param length 0 for a folder
 * @param version counts the writes to this path, from 1
 * @param etag changes with each version; the value for {@code --if-etag}
 * @param contents only for a folder
 * @param sha256 in hexadecimal; empty if the hash is unknown
 */
@ResultKind({"restore", "quota"})
public record FileFields(
    String path,
    boolean folder,
    long length,
    long version,
    long etag,
    @JsonUnwrapped @Nullable Contents contents,
    int chunks,
    long modifiedMillis,
    String sha256) {
  /**
   * @param entries its direct children
   * @param filesBelow in its whole subtree
   * @param olderBytes what older versions add to its quota
   * @param quotaFiles -1 means unlimited
   * @param quotaBytes -1 means unlimited
   */
  record Contents(
      long entries,
      long filesBelow,
      long bytesBelow,
      long olderBytes,
      long quotaFiles,
      long quotaBytes) {
    static Contents of(FileInfo info) {
      Quota quota = info.getQuota();
      return new Contents(
          info.getEntries(),
          info.getFilesBelow(),
          info.getBytesBelow(),
          info.getOlderBytes(),
          quota.hasFiles() ? quota.getFiles() : -1,
          quota.hasBytes() ? quota.getBytes() : -1);
    }
  }

  /** Takes the fields from the answer of a node. */
  public static FileFields of(FileInfo info) {
    return new FileFields(
        info.getPath(),
        info.getFolder(),
        info.getLength(),
        info.getVersion(),
        info.getEtag(),
        info.getFolder() ? Contents.of(info) : null,
        info.getChunkCount(),
        info.getModifiedMillis(),
        HexFormat.of().formatHex(info.getSha256().toByteArray()));
  }
}
