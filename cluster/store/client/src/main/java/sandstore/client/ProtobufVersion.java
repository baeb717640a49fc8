// SPDX-License-Identifier: Apache-2.0
package sandstore.client;

import com.google.protobuf.RuntimeVersion;
import sandstore.proto.FileInfo;

/**
 * The public types of the client are protobuf messages, so a program needs a protobuf that can load
 * them.
 */
public final class ProtobufVersion {
  /** The compiler copies these constants, so they are the version of the build. */
  private static final String NEEDED =
      RuntimeVersion.MAJOR + "." + RuntimeVersion.MINOR + "." + RuntimeVersion.PATCH;

  private ProtobufVersion() {}

  /**
   * Checks the class path.
   *
   * @throws IllegalStateException with one line that names the library and the needed version
   */
  public static void require() {
    try {
      var unused = FileInfo.getDefaultInstance();
    } catch (LinkageError tooOld) {
      throw new IllegalStateException(
          "Sandstore's client types need com.google.protobuf:protobuf-java "
              + NEEDED
              + " or a later "
              + RuntimeVersion.MAJOR
              + ".x; add that dependency to your project");
    }
  }
}
