package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import org.junit.jupiter.api.Test;

class StoppedEngineTest {
  /** Clients retry after a storage failure, but not after an internal error. */
  @Test
  void statementThatArrivesAfterACrashGetsAStorageFailure() {
    PrimaryEngine engine = StoredDatabase.create(new FaultyFileSystem(), EngineConfig.small());
    engine.abandon();
    assertThatThrownBy(() -> engine.begin(IsolationLevel.REPEATABLE_READ, false))
        .isInstanceOf(EngineException.StorageFailure.class)
        .hasMessageContaining("has stopped");
  }
}
