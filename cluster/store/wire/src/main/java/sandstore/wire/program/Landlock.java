// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import java.io.File;
import java.io.IOException;
import java.nio.ByteOrder;
import sandstore.wire.ProcFiles;

/**
 * A set of rules for Linux's Landlock. It denies all that this kernel can deny and no rule allows.
 * The numbers are those of {@code linux/landlock.h}, and are equal on all processors.
 */
final class Landlock {
  // The version of Landlock that first controls each kind of access.
  static final int FILES = 1;
  private static final int MOVES = 2;
  static final int TRUNCATION = 3;
  static final int TCP = 4;
  private static final int DEVICES = 5;
  static final int SIGNALS = 6;
  static final int LOCAL_SOCKETS = 9;
  static final int UDP = 10;

  private static final int CREATE_RULESET = 444;
  private static final int ADD_RULE = 445;
  private static final int RESTRICT_SELF = 446;
  private static final int GET_VERSION = 1;
  private static final int PATH_RULE = 1;
  private static final int PORT_RULE = 2;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int O_PATH = 0x200000;

  private static final long EXECUTE = 1;
  private static final long WRITE_FILE = 1 << 1;
  private static final long READ_FILE = 1 << 2;
  private static final long READ_FOLDER = 1 << 3;
  private static final long MAKE_DEVICES = 1 << 6 | 1 << 11;
  private static final long RIGHTS_OF_FIRST_VERSION = (1 << 13) - 1;
  private static final long REFER = 1 << 13;
  private static final long TRUNCATE = 1 << 14;
  private static final long CONTROL_DEVICE = 1 << 15;
  private static final long RESOLVE_SOCKET = 1 << 16;
  private static final long RIGHTS_OF_A_FILE =
      EXECUTE | WRITE_FILE | READ_FILE | TRUNCATE | CONTROL_DEVICE;

  private static final long BIND_TCP = 1;
  private static final long CONNECT_TCP = 1 << 1;
  private static final long BIND_AND_SEND_UDP = 1 << 2 | 1 << 3;
  private static final long SCOPE_SOCKETS_AND_SIGNALS = 1 | 1 << 1;

  private final int version = version();
  private final long fileRights;
  private final long networkRights;
  private final int ruleset;

  /**
   * @param network whether TCP and UDP stay unrestricted
   */
  Landlock(boolean network) throws IOException {
    fileRights =
        RIGHTS_OF_FIRST_VERSION
            | since(MOVES, REFER)
            | since(TRUNCATION, TRUNCATE)
            | since(DEVICES, CONTROL_DEVICE)
            | since(LOCAL_SOCKETS, RESOLVE_SOCKET);
    networkRights =
        network ? 0 : since(TCP, BIND_TCP | CONNECT_TCP) | since(UDP, BIND_AND_SEND_UDP);
    long handled =
        LibC.numbers(fileRights, networkRights, since(SIGNALS, SCOPE_SOCKETS_AND_SIGNALS));
    ruleset = checked(LibC.call("syscall", CREATE_RULESET, handled, 3 * Long.BYTES), "a ruleset");
  }

  /** The kernel's version of Landlock; 0 if it has none, or if the lab cannot call it. */
  static int version() {
    return System.getProperty("os.name").equals("Linux")
            && "64".equals(System.getProperty("sun.arch.data.model"))
            && ByteOrder.nativeOrder().equals(ByteOrder.LITTLE_ENDIAN)
            && ProcFiles.available()
        ? Math.max(0, LibC.call("syscall", CREATE_RULESET, 0, 0, GET_VERSION))
        : 0;
  }

  private long since(int first, long rights) {
    return version >= first ? rights : 0;
  }

  /** Allows reading and running a file, or all below a folder. */
  void allowReading(String path) {
    allow(path, EXECUTE | READ_FILE | READ_FOLDER);
  }

  /** Allows all but new device files. */
  void allowWriting(String path) {
    allow(path, fileRights & ~MAKE_DEVICES);
  }

  /** A missing path needs no rule. Nor does an anonymous pipe, for which the kernel refuses one. */
  private void allow(String path, long rights) {
    int file = LibC.call("open", LibC.text(path), O_PATH);
    if (file >= 0) {
      long fitting = new File(path).isDirectory() ? rights : rights & RIGHTS_OF_A_FILE;
      LibC.call("syscall", ADD_RULE, ruleset, PATH_RULE, LibC.numbers(fitting, file));
      LibC.call("close", file);
    }
  }

  /** Allows listening on a TCP port, and connecting to it. */
  void allowPort(int port) throws IOException {
    if (networkRights != 0) {
      long rule = LibC.numbers(BIND_TCP | CONNECT_TCP, port);
      checked(LibC.call("syscall", ADD_RULE, ruleset, PORT_RULE, rule), "a port");
    }
  }

  /** Restricts the calling thread and all that it starts, for good. */
  void enforce() throws IOException {
    checked(LibC.call("prctl", PR_SET_NO_NEW_PRIVS, 1), "to give up new privileges");
    checked(LibC.call("syscall", RESTRICT_SELF, ruleset), "the rules");
  }

  private static int checked(int result, String request) throws IOException {
    if (result < 0) {
      throw new IOException("the kernel has refused " + request);
    }
    return result;
  }
}
