package io.polarj.server.command;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.FormatLevel;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DiskCommandTest {
  @Test
  void disksDoNotGrowWhileARollbackIsPossible() {
    assertThatThrownBy(() -> DiskCommand.requireLevel(Optional.of(FormatLevel.V0_3)))
        .hasMessageContaining("upgrade finalize");
    assertThatThrownBy(() -> DiskCommand.requireLevel(Optional.empty()))
        .hasMessageContaining("retry");
  }
}
