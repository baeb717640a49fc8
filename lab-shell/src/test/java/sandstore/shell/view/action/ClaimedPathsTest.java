// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.action;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ClaimedPathsTest {
  @Test
  void aRepeatedActionGetsTheNextPath() {
    var paths = new ClaimedPaths();
    assertThat(paths.claim("put --text hello /file1 &")).endsWith("/file1 &");
    assertThat(paths.claim("put --text hello /file1 &")).endsWith("/file2 &");
    assertThat(paths.claim("put --text hello /file2 &")).endsWith("/file3 &");
    assertThat(paths.claim("put --text hello /file9 &")).endsWith("/file9 &");
    assertThat(paths.claim("mkdir /dir1 --at node1 &")).isEqualTo("mkdir /dir1 --at node1 &");
    assertThat(paths.claim("mkdir /dir1 --at node2 &")).isEqualTo("mkdir /dir2 --at node2 &");
    assertThat(paths.claim("corrupt node1 /file1")).isEqualTo("corrupt node1 /file1");
  }
}
