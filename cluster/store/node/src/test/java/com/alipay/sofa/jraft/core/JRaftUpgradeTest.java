// SPDX-License-Identifier: Apache-2.0
package com.alipay.sofa.jraft.core;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** After an upgrade of JRaft, this test names a private member that has changed. */
class JRaftUpgradeTest {
  /** {@link NodeInternals} looks up all its members when it is initialized. */
  @Test
  void jraftHasEachPrivateMemberThatWeUse() {
    assertThatCode(() -> Class.forName(NodeInternals.class.getName()))
        .as("adapt NodeInternals to this version of JRaft")
        .doesNotThrowAnyException();
  }

  @Test
  void aMissingMemberIsNamed() {
    assertThatThrownBy(() -> PrivateMembers.field(NodeImpl.class, "renamedTerm"))
        .isInstanceOf(LinkageError.class)
        .hasMessageContainingAll("JRaft", "renamedTerm");
  }
}
