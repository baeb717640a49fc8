// SPDX-License-Identifier: Apache-2.0
package sandstore.client;

import java.io.IOException;
import java.io.InputStream;

/**
 * Bytes that the client can read twice, such as a local file. In a folder with deduplication, it
 * hashes them first, and sends them only if they are new. It also sends them again if the commit
 * finds too few copies.
 */
public interface RepeatableSource {
  /** Returns all bytes from the start. The client reads one stream at a time, and closes none. */
  InputStream open() throws IOException;
}
