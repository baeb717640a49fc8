// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.file;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import sandstore.lab.output.OutputKind;

/**
 * Recognises the local files that a range may replace without a loss. Any other file could be the
 * original, or the only whole copy.
 *
 * <ul>
 *   <li>The file has exactly the bytes of the range.
 *   <li>Or this process has created the file for a range, and it has not changed since.
 * </ul>
 */
final class EarlierRange implements OutputKind {
  private record Download(String remote, Path local) {}

  private static final Cache<Download, HashCode> CREATED =
      CacheBuilder.newBuilder().maximumSize(1000).build();

  private final Download download;
  private final long maxLength;
  private boolean isOwn;
  private @Nullable HashingOutputStream hashing;
  private @Nullable HashCode fetched;

  EarlierRange(String remote, Path local, long maxLength) {
    this.download = new Download(remote, local);
    this.maxLength = maxLength;
    this.isOwn = !Files.exists(local);
  }

  /** The range must be written through the returned stream. */
  OutputStream observe(OutputStream out) {
    hashing = new HashingOutputStream(Hashing.sha256(), out);
    return hashing;
  }

  /** Call it after the last byte, and before the file is replaced. */
  void fetched() {
    fetched = hashing == null ? null : hashing.hash();
  }

  /** Call it after the file is in its place. */
  void written() {
    if (isOwn && fetched != null) {
      CREATED.put(download, fetched);
    }
  }

  /** Before the download, only the length can show that the bytes differ. */
  @Override
  public boolean recognises(Path file) throws IOException {
    HashCode created = CREATED.getIfPresent(download);
    if (created == null && Files.size(file) > maxLength) {
      return false;
    }
    HashCode content = MoreFiles.asByteSource(file).hash(Hashing.sha256());
    isOwn = content.equals(created);
    return isOwn || (fetched == null ? Files.size(file) <= maxLength : content.equals(fetched));
  }
}
