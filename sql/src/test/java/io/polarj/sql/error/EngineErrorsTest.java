// The translation of engine errors that SQL-level tests cannot provoke.
package io.polarj.sql.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.error.EngineException;
import org.junit.jupiter.api.Test;

final class EngineErrorsTest {
  private static final EngineException FULL =
      new EngineException.NoSpace("/data/t9.pjt can not grow", null);

  @Test
  void fullVolumeIsReportedAsTableFullForWrites() {
    SqlException error = EngineErrors.translated(FULL, "t", "");
    assertThat(error.error().code()).isEqualTo(1114);
    assertThat(error.sqlState()).isEqualTo("HY000");
    assertThat(error)
        .hasMessageStartingWith("The table 't' is full")
        .hasMessageContaining("/data/t9.pjt can not grow");
  }

  @Test
  void fullVolumeIsReportedAsDiskFullOtherwise() {
    assertThat(EngineErrors.translated(FULL, "", "").error().code()).isEqualTo(1021);
  }
}
