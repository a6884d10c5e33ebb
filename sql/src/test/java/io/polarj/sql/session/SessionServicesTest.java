package io.polarj.sql.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.polarj.platform.clock.SystemClock;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.memory.MemoryEngine;
import io.polarj.sql.variable.GlobalVariables;
import org.junit.jupiter.api.Test;

final class SessionServicesTest {
  @Test
  void selectingADatabaseOnAnUnavailableNodeTriggersFailover() {
    MemoryEngine engine = new MemoryEngine();
    engine.createSchema("test");
    SessionServices services =
        new SessionServices(
            engine, new GlobalVariables(), new SessionRegistry(), SystemClock.INSTANCE, 0);
    Session session = new Session(1, services, true);
    session.security().logInAsSystem();
    engine.loseLease();
    SqlException refused =
        catchThrowableOfType(SqlException.class, () -> session.currentSchema("test"));
    assertThat(refused.sqlState()).isEqualTo("08S01");
    assertThat(refused).hasMessageContaining("Reconnect and retry");
    session.currentSchema("information_schema");
  }
}
