package io.polarj.backup.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.ManualClock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class MasterKeysTest {
  private static final String HEX = "00".repeat(32);
  private static final String BASE64 = "A".repeat(43) + "=";

  /** Stores name their key by this ID, so it must never change. */
  private static final String ID = "5138fdafc288e91b";

  private static MasterKeys command(String command) {
    return new MasterKeys(
        new KeySource.FromCommand(command, Duration.ofMinutes(1)), SystemClock.INSTANCE);
  }

  @Test
  void aFileMustExistAndBeClosedToOthers(@TempDir Path root) throws IOException {
    Path file = root.resolve("key");
    MasterKeys keys = new MasterKeys(new KeySource.FromFile(file), SystemClock.INSTANCE);
    assertThatThrownBy(keys::ids).hasMessageContainingAll(file.toString(), "install the key");
    PrivateFiles.write(file, "# current\r\n " + HEX + "\r\n\n" + BASE64);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
    assertThat(keys.ids()).containsExactly(ID, ID);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r--r--"));
    assertThatThrownBy(keys::ids).hasMessageContaining("chmod 600");
  }

  @Test
  void aRemovedKeyIsAcceptedForOneMinute(@TempDir Path root) throws IOException {
    Path file = root.resolve("key");
    ManualClock clock = new ManualClock(0);
    MasterKeys keys = new MasterKeys(new KeySource.FromFile(file), clock);
    PrivateFiles.write(file, HEX);
    assertThat(keys.ids()).containsExactly(ID);
    PrivateFiles.write(file, "11".repeat(32));
    clock.advance(59_999);
    assertThat(keys.require(ID, "target").id()).isEqualTo(ID);
    clock.advance(1);
    assertThatThrownBy(() -> keys.require(ID, "target")).hasMessageContaining("wrong key");
  }

  @Test
  void aCommandGetsNoInputAndIsNotAnArgument() throws IOException {
    assertThat(command("cat; grep -q xyzzy /proc/$$/cmdline || echo " + HEX).ids())
        .containsExactly(ID);
  }

  @ParameterizedTest
  @CsvSource({
    "echo; echo xyzzy, invalid key in line 2",
    "echo xyzzy; echo xyzzy >&2; exit 3, status 3",
    "true xyzzy, has no key",
    "yes xyzzy | head -c 33000, has more than"
  })
  void errorsQuoteNeitherTheCommandNorItsOutput(String command, String problem) {
    assertThatThrownBy(command(command)::ids)
        .hasMessageContaining(problem)
        .hasMessageNotContaining("xyzzy");
  }

  @Test
  void aCommandHasADeadline() {
    assertThatThrownBy(new KeySource.FromCommand("exec sleep 600", Duration.ofMillis(50))::read)
        .hasMessageContaining("did not finish");
  }
}
