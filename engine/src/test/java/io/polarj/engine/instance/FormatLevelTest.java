package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.platform.FormatLevel;
import org.junit.jupiter.api.Test;

final class FormatLevelTest {
  private static final EngineConfig CONFIG = EngineConfig.small();

  private final FaultyFileSystem fileSystem = new FaultyFileSystem();

  @Test
  void newDatabaseHasTheNewestLevel() {
    try (PrimaryEngine engine = StoredDatabase.create(fileSystem, CONFIG)) {
      assertThat(engine.formatLevel()).isEqualTo(FormatLevel.NEWEST);
    }
  }

  @Test
  void levelStaysUntilItIsRaisedAndThenSurvivesACrash() {
    StoredDatabase.create(fileSystem, CONFIG, FormatLevel.V0_2).close();
    PrimaryEngine engine = StoredDatabase.open(fileSystem, CONFIG);
    assertThatThrownBy(() -> engine.requireFormat(FormatLevel.V0_3, "this feature"))
        .isInstanceOf(EngineException.UpgradeRequired.class)
        .hasMessageContainingAll("this feature", "0.3", "polarj upgrade finalize");

    engine.raiseFormatLevel(FormatLevel.V0_3);
    engine.raiseFormatLevel(FormatLevel.V0_2);
    engine.abandon();

    try (PrimaryEngine recovered = StoredDatabase.open(fileSystem, CONFIG)) {
      assertThat(recovered.formatLevel()).isEqualTo(FormatLevel.V0_3);
    }
  }

  @Test
  void levelOfALaterReleaseIsRefused() {
    try (PrimaryEngine engine = StoredDatabase.create(fileSystem, CONFIG)) {
      Mtr mtr = engine.kernel().begin();
      DatabaseHeader.FORMAT_LEVEL.write(mtr, 99);
      mtr.commit();
    }
    assertThatThrownBy(() -> StoredDatabase.open(fileSystem, CONFIG))
        .hasMessageContaining("a later release");
  }
}
