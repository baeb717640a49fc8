// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import com.google.common.hash.HashCode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import sandstore.lab.written.WrittenFiles;
import sandstore.wire.file.HomeFile;

/**
 * The lab's own log. Each write updates the record of the file, so the next lab can replace the log
 * even after a kill. If the user changes the file, the log continues aside.
 */
public final class HomeLog extends OutputStream {
  public static final HomeFile FILE = new HomeFile("lab.log");

  private final OwnFiles own;
  private final MessageDigest digest;
  private RandomAccessFile out;
  private boolean isAside;
  private HashCode recorded = WrittenFiles.hashOf(new byte[0]);

  /** Begins an empty log. */
  public HomeLog(Path home) throws IOException {
    own = new OwnFiles(home);
    LabHome.makeFolder(home);
    own.write(FILE, new byte[0], Files::write);
    isAside = Files.exists(FILE.aside(home));
    out = new RandomAccessFile(FILE.in(home).toFile(), "rw"); // an interrupt would close a channel
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int count) throws IOException {
    if (!isAside && out.length() != out.getFilePointer()) {
      out.close();
      out = new RandomAccessFile(FILE.aside(own.folder()).toFile(), "rw");
      isAside = true;
    }
    if (isAside || count == 0) {
      out.write(bytes, offset, count);
      return;
    }
    digest.update(bytes, offset, count);
    HashCode next = hashSoFar();
    own.written().add(FILE.name(), next);
    out.write(bytes, offset, count);
    own.written().remove(FILE.name(), recorded);
    recorded = next;
  }

  private HashCode hashSoFar() {
    try {
      return HashCode.fromBytes(((MessageDigest) digest.clone()).digest());
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    out.close();
  }
}
