package io.polarj.sql.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.clock.Clock;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.ReplicationVariables.Consistency;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read that the proxy has sent to a replica, where the strict wait takes a second. */
final class OffloadedReadTest {
  private static final class HurriedClock implements Clock {
    private long nanos;

    @Override
    public long nanoTime() {
      nanos += 1_000_000_000L;
      return nanos;
    }

    @Override
    public long wallMillis() {
      return 0;
    }
  }

  private static final LogPosition APPLIED = new LogPosition(100, 1);

  private boolean lagging;
  private int strictReads;
  private final Engine engine =
      TestSessions.intercepted((_, method, arguments) ->
          switch (method.getName()) {
            case "lagging" -> lagging;
            case "tryAwaitCommit" -> arguments[0].equals(APPLIED);
            case "awaitLatestCommit" -> {
              strictReads++;
              ((Runnable) arguments[1]).run();
              yield null;
            }
            default -> method.invoke(TestSessions.emptyEngine(), arguments);
          });
  private final Session session =
      new Session(
          1,
          new SessionServices(
              engine, new GlobalVariables(), new SessionRegistry(), new HurriedClock(), 0),
          true);

  @BeforeEach
  void offload() {
    session.placement().mode(SessionPlacement.Mode.OFFLOADED);
    session.beginStatement("SELECT", false);
  }

  @Test
  void readLeavesALaggingReplica() {
    lagging = true;
    assertThatThrownBy(session.consistency()::awaitReadable)
        .isInstanceOfSatisfying(
            EngineException.ReplicaBehind.class,
            behind ->
                assertThatThrownBy(() ->
                        session.placement().translate(EngineErrors.translated(behind, "", "")))
                    .isInstanceOf(Redirect.class));
  }

  @Test
  void transactionDoesNotBeginOnALaggingReplica() {
    lagging = true;
    assertThatThrownBy(() -> session.transactions().start(true, false))
        .isInstanceOf(EngineException.ReplicaBehind.class);
    assertThat(session.transactions().open()).isFalse();
  }

  @Test
  void readStaysWhileOnlyThePrimaryIsSlow() {
    session.consistency().awaitReadable();
    assertThat(strictReads).isOne();
  }

  @Test
  void anAppliedPositionFromTheProxyServesOneStatement() {
    session.consistency().latestCommit(APPLIED);
    session.consistency().awaitReadable();
    assertThat(strictReads).isZero();
    session.consistency().statementEnded(false);
    session.consistency().awaitReadable();
    assertThat(strictReads).isOne();
  }

  @Test
  void readLeavesAReplicaThatAsksInVainWhileThePrimaryAnswersTheProxy() {
    session.consistency().latestCommit(new LogPosition(101, 1));
    assertThatThrownBy(session.consistency()::awaitReadable)
        .isInstanceOf(EngineException.ReplicaBehind.class);
    assertThat(strictReads).isOne();
  }

  @Test
  void weakerLevelAsksThePrimaryNothing() {
    session.variables().set(ReplicationVariables.READ_CONSISTENCY, Consistency.EVENTUAL);
    session.consistency().awaitReadable();
    assertThat(strictReads).isZero();
  }
}
