// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import sandstore.proto.Lease;
import sandstore.proto.LinkRule;
import sandstore.proto.Orders;
import sandstore.proto.RepairSettings;

final class FaultLeaseTest {
  private static final long SECOND = 1_000_000_000L;

  private final FaultLease lease = new FaultLease(Orders.getDefaultInstance());

  private static Orders cut(long lab, long id, long version, int seconds) {
    return Orders.newBuilder()
        .setVersion(version)
        .addRules(LinkRule.newBuilder().setFrom("node1").setTo("node2").setCut(true))
        .setRepair(RepairSettings.newBuilder().setGraceMillis(version))
        .setLease(
            Lease.newBuilder()
                .setLab(lab)
                .setId(id)
                .setHolder("lab " + lab)
                .setMillis(seconds * 1000))
        .build();
  }

  @Test
  void faultsEndWithoutRenewalAndRepairSettingsStay() {
    lease.obey(cut(1, 1, 7, 20), 0);
    lease.obey(cut(1, 1, 7, 20), 15 * SECOND);
    lease.expire(34 * SECOND);
    assertThat(lease.orders().getRulesList()).hasSize(1);

    lease.expire(35 * SECOND);

    assertThat(lease.orders().getRulesList()).isEmpty();
    assertThat(lease.orders().getRepair().getGraceMillis()).isEqualTo(7);
  }

  @Test
  void anotherLabWaitsForTheEndOfTheLeaseAndMayHaveALowerVersion() {
    lease.obey(cut(1, 1, 7, 20), 0);

    assertThatThrownBy(() -> lease.obey(cut(2, 2, 8, 20), SECOND))
        .hasMessageContaining("lab 1 holds the faults");
    lease.obey(cut(2, 2, 1, 20), 20 * SECOND);

    assertThat(lease.orders().getVersion()).isEqualTo(1);
  }

  @Test
  void lateMessagesBringNoFaultBackAndEndNoNewOne() {
    lease.obey(cut(1, 1, 7, 20), 0);
    lease.obey(cut(1, 1, 6, 20), 0);
    assertThat(lease.orders().getVersion()).isEqualTo(7);

    lease.obey(cut(1, 1, 7, 0), 0);
    lease.obey(cut(1, 1, 7, 20), 0);
    assertThat(lease.orders().getRulesList()).isEmpty();

    lease.obey(cut(1, 2, 8, 20), 0);
    lease.obey(cut(1, 3, 9, 20), 0); // this node has missed the release of 2
    lease.obey(cut(1, 2, 8, 0), 0);
    assertThat(lease.orders()).isEqualTo(cut(1, 3, 9, 20));
  }

  @Test
  void aNodeTakesSettingsFromAPeerButNoFaults() {
    lease.catchUp(cut(1, 1, 7, 20));
    assertThat(lease.orders().getVersion()).isZero();

    lease.catchUp(FaultLease.lasting(cut(1, 1, 7, 20)));

    assertThat(lease.orders().getRepair().getGraceMillis()).isEqualTo(7);
    assertThatThrownBy(() -> lease.obey(cut(1, 0, 9, 20), 0)).hasMessageContaining("need a lease");
  }
}
