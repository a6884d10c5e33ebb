// The translation of engine errors that SQL-level tests cannot provoke.
package io.polarj.sql.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.error.EngineException;
import org.junit.jupiter.api.Test;

final class EngineErrorsTest {
  private final EngineException full =
      new EngineException.NoSpace("/data/t9.pjt can not grow", null);

  @Test
  void fullVolumeIsReportedAsTableFullForWrites() {
    SqlException error = EngineErrors.translated(full, "t", "");
    assertThat(error.error().code()).isEqualTo(1114);
    assertThat(error.sqlState()).isEqualTo("HY000");
    assertThat(error)
        .hasMessageStartingWith("The table 't' is full")
        .hasMessageContaining("/data/t9.pjt can not grow");
  }

  @Test
  void aStatementThatMeetsAStoppingEngineGetsAConnectionErrorAndNoInternalOne() {
    SqlException error =
        EngineErrors.translated(
            new EngineException.StorageFailure("the engine has stopped", null), "t", "");
    assertThat(error.error().code()).isEqualTo(1053);
    assertThat(error.sqlState()).isEqualTo("08S01");
    assertThat(error).hasMessageContaining("the engine has stopped");
  }

  @Test
  void fullVolumeIsReportedAsDiskFullOtherwise() {
    assertThat(EngineErrors.translated(full, "", "").error().code()).isEqualTo(1021);
  }
}
