package io.polarj.sql.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.polarj.engine.api.Engine;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.error.SqlException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class SessionServicesTest {
  @Test
  void selectingADatabaseOnAnUnavailableNodeTriggersFailover() {
    AtomicBoolean leased = new AtomicBoolean(true);
    Engine engine =
        TestSessions.intercepted((_, method, arguments) -> {
          if (!leased.get()) {
            throw new EngineException.NotServing("no lease");
          }
          return method.invoke(TestSessions.emptyEngine(), arguments);
        });
    Session session = TestSessions.open(engine, true);
    leased.set(false);
    SqlException refused =
        catchThrowableOfType(SqlException.class, () -> session.database().use("test"));
    assertThat(refused.sqlState()).isEqualTo("08S01");
    assertThat(refused).hasMessageContaining("Reconnect and retry");
    session.database().use("information_schema");
  }
}
