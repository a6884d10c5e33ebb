package io.polarj.polarctrl.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.protocol.VolumeInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract on H2, the default for a single PolarCtrl. */
@Tag("heavy")
final class JdbcCtrlStoreTest extends JdbcCtrlStoreContract {
  @TempDir Path directory;

  @Override
  String emptyDatabase() {
    return "jdbc:h2:file:" + directory.resolve("contract");
  }

  @Test
  void committedEpochIsInTheFileBeforeTheStoreIsClosed() throws Exception {
    Path copy = directory.resolve("copy");
    Files.createDirectory(copy);
    try (JdbcCtrlStore store = JdbcCtrlStore.openDirectory(directory, 1)) {
      store.saveVolume(new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 41, "w"));
      Files.copy(directory.resolve("polarctrl.mv.db"), copy.resolve("polarctrl.mv.db"));
    }
    try (JdbcCtrlStore crashed = JdbcCtrlStore.openDirectory(copy, 1)) {
      assertThat(crashed.load().volumes().getFirst().epoch()).isEqualTo(41);
    }
  }
}
