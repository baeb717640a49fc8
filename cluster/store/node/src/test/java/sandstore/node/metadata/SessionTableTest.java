package sandstore.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The guarantee "exactly once", as traces. */
class SessionTableTest {
  @Test
  void aRetryIsAnsweredAndNotApplied() throws Exception {
    Trace.verify("retry");
  }

  @Test
  void whereDedupIsOffARetryIsAppliedAgainAndTheStateKeepsItsHash() throws Exception {
    Trace.verify("retry-without-dedup");
  }

  @Test
  void aRetryIsAnsweredAlsoWhenTheFileIsLongGone() throws Exception {
    Trace.verify("retry-after-removal");
  }

  @Test
  void whatIsAcknowledgedIsForgottenAndALateDuplicateRefused() throws Exception {
    Trace.verify("late-duplicate");
  }

  @Test
  void anIdleSessionExpiresByTheTimeThatEntriesCarry() throws Exception {
    Trace.verify("session-expiry");
  }

  @Test
  void aClosedSessionIsGone() throws Exception {
    Trace.verify("session-closed");
  }

  @Test
  void outsideASessionNothingIsChanged() throws Exception {
    Trace.verify("no-session");
  }

  @Test
  void aSessionThatNeverAcknowledgesIsClosed() {
    Trace trace = new Trace();
    trace.run("open alice 60000");
    for (int i = 0; i < ClientSession.MAX_WINDOW; i++) {
      trace.run("mkdir /" + i);
    }
    assertThat(trace.run("mkdir /more\nagain"))
        .isEqualTo(
            """
            1026: mkdir /more
               failed SESSION_EXPIRED: the session left more than 1024 answers unacknowledged
               expired 1
            1027: again
               failed SESSION_EXPIRED: session 1 is not open any more
            """);
    assertThat(trace.namespace.folders()).isEqualTo(ClientSession.MAX_WINDOW);
    assertThat(trace.namespace.recomputeHash()).isEqualTo(trace.namespace.stateHash());
  }

  @Test
  void sessionsAreLimitedAndExpiryMakesRoom() {
    Trace trace = new Trace();
    trace.run("at 1000");
    for (int i = 0; i < SessionTable.MAX_SESSIONS; i++) {
      trace.run("open c" + i + " 100");
    }
    assertThat(trace.run("open more 100"))
        .contains("failed NO_SPACE: 10000 sessions are open; try again later");
    assertThat(trace.run("at 2000\nopen more 100")).contains("session 10002");
    assertThat(trace.namespace.sessions.byId().size()).isEqualTo(1);
    assertThat(trace.namespace.recomputeHash()).isEqualTo(trace.namespace.stateHash());
  }
}
