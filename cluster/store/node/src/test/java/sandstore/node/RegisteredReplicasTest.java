package sandstore.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RegisteredReplicasTest {
  /** A log with a leader and a follower, of whom is written what it had at the look before. */
  private static final class Registrar {
    RegisteredReplicas registeredReplicas = RegisteredReplicas.NOTHING;
    long committed;
    long lookedAt;
    long written;
    final List<Long> entries = new ArrayList<>();

    void register() {
      long known = lookedAt;
      lookedAt = committed;
      if (registeredReplicas.isBehind(committed) || registeredReplicas.isOutdated(written, known)) {
        committed++;
        entries.add(committed);
        registeredReplicas = registeredReplicas.at(committed);
        written = known;
      }
    }
  }

  @Test
  void whenNothingElseHappensTheRegistrarIsQuietSoon() {
    Registrar registrar = new Registrar();
    registrar.committed = 5;
    for (int i = 0; i < 20; i++) {
      registrar.register();
    }
    assertThat(registrar.entries).containsExactly(6L, 7L);
    assertThat(registrar.written).isGreaterThanOrEqualTo(5);

    registrar.committed += 3;
    for (int i = 0; i < 20; i++) {
      registrar.register();
    }
    assertThat(registrar.entries).containsExactly(6L, 7L, 11L, 12L);
    assertThat(registrar.written).isGreaterThanOrEqualTo(10);
  }

  @Test
  void whatComesBetweenTwoOfItsOwnIsNotItsOwn() {
    assertThat(RegisteredReplicas.NOTHING.at(4).at(5)).isEqualTo(new RegisteredReplicas(5, 3));
    assertThat(RegisteredReplicas.NOTHING.at(4).at(6)).isEqualTo(new RegisteredReplicas(6, 5));
  }
}
