package sandstore.client;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import sandstore.proto.FileInfo;

/**
 * What an operation wrote or read, for a history.
 *
 * @param value for a file, its SHA-256 in hexadecimal, or empty if the client did not see all of
 *     it. For a rename, the new path
 * @param etag the version of the file; 0 for none
 * @param shown the content itself if it is a short text; otherwise empty
 * @param stale whether the caller allowed a stale read
 */
public record Content(String value, long etag, String shown, boolean stale) {
  static final Content NONE = new Content("", 0, "", false);

  static Content of(FileInfo info, ByteString sha256, String shown, boolean stale) {
    String hex = HexFormat.of().formatHex(sha256.toByteArray());
    return new Content(hex, info.getFolder() ? 0 : info.getEtag(), shown, stale);
  }
}
