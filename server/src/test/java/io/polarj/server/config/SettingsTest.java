package io.polarj.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.disk.DeviceMode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingsTest {
  @TempDir Path data;

  private Path file() {
    return data.resolve(Settings.FILE);
  }

  private Settings read(String text) throws IOException {
    return read(text, UTF_8);
  }

  private Settings read(String text, Charset charset) throws IOException {
    Files.writeString(file(), text, charset);
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-------"));
    return Settings.read(data);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFFbuffer.pool.size = 1536M",
        "[polarj] ; section\r\n; comment \\\r\nBuffer.Pool.SIZE=1.5g\r\n",
        "buffer.pool.size: \"1.5 GiB\" # quoted",
        "\tbuffer.pool.size '1536MB'",
        "buffer.pool.size =\u00A01.5\u00A0G",
        "buffer.pool.size = 1610612736; bytes"
      })
  void commonSpellingsMeanTheSame(String text) throws IOException {
    Settings settings = read(text);
    assertThat(settings.get(DatabaseKeys.BUFFER_POOL_SIZE)).isEqualTo(1536L << 20);
    assertThat(settings.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'', 512, 640, 192",
    "buffer.pool.size = 32M, 128, 160, 192",
    "buffer.pool.size = 64G, 1024, 1280, 192",
    "volume.size = 4G, 256, 320, 192",
    "disk.size = 1G, 128, 160, 64",
    "disk.size = 4000G, 512, 640, 2048",
    "storage.mode = log, 128, 160, 192",
    "redo.age.max = 200M, 200, 250, 192"
  })
  void defaultsFollowThePoolAndTheDisk(String text, long age, long pending, long wal)
      throws IOException {
    Settings settings = read(text);
    assertThat(settings.get(DatabaseKeys.REDO_AGE_MAX)).isEqualTo(age << 20);
    assertThat(settings.get(DatabaseKeys.REDO_PENDING_MEMORY)).isEqualTo(pending << 20);
    assertThat(settings.walBytes()).isEqualTo(wal << 20);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 131072, 1",
    "volume.size = 16G, 0, 1",
    "volume.size.max = 0, 0, 1",
    "volume.size = 4096G, 0, 10",
    "volume.size = 100T, 0, 100",
    "volume.size.max = 8T, 8192, 10",
    "disk.size = 5000G, 131072, 10",
    "chunk.size = 2G, 131072, 2"
  })
  void growthAndChunkSizeFollowTheGivenSizes(String text, long maxGib, long chunkGib)
      throws IOException {
    Settings settings = read(text);
    assertThat(settings.get(VolumeKeys.VOLUME_SIZE_MAX)).isEqualTo(maxGib << 30);
    assertThat(settings.chunkBytes()).isEqualTo(chunkGib << 30);
  }

  @Test
  void aGivenLimitOfMovesIsNotNarrowedPerDisk() throws IOException {
    assertThat(read("ctrl.moves.max = 9").moves().maxMovesPerDisk()).isEqualTo(9);
  }

  @Test
  void wordsIgnoreCaseButUserNamesAndPasswordsDoNot() throws IOException {
    Settings settings =
        read(
            """
            disk.engine = File
            ctrl.shared.hosts = TRUE
            net.host.sockets = No
            ctrl.http.host = "OFF"
            USER.App.Password = Se#cret;1
            """);
    assertThat(settings.deviceMode()).isEqualTo(DeviceMode.FILE);
    assertThat(settings.get(CtrlKeys.CTRL_SHARED_HOSTS)).isTrue();
    assertThat(settings.hostSockets()).isFalse();
    assertThat(settings.adminApi()).isFalse();
    assertThat(settings.users()).containsEntry("App", "Se#cret;1");
    assertThat(settings.warnings()).isEmpty();
  }

  @Test
  void durationsTakeUnitsAndKeepTheirDefaultUnit() throws IOException {
    Settings settings = read("lock.wait.timeout = 2 min\nraft.election = 1.5s\nscrub.period = 3");
    assertThat(settings.primaryEngine().lockWaitSeconds()).isEqualTo(120);
    assertThat(settings.get(RaftKeys.RAFT_ELECTION)).hasMillis(1500);
    assertThat(settings.get(VolumeKeys.SCRUB_PERIOD)).hasHours(3);
  }

  @Test
  void otherEncodingsAreAcceptedUnlessAValueWouldBeGuessed() throws IOException {
    assertThat(read("# Größe\nchunkservers = 5 # fünf", ISO_8859_1).chunkServers()).isEqualTo(5);
    assertThat(read("\uFEFFuser.a.password = é", UTF_16LE).users()).containsEntry("a", "é");
    assertThatThrownBy(() -> read("user.a.password = é", ISO_8859_1))
        .hasMessageContaining("line 1: user.a.password: not valid UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x\\yz       | xyz        | single backslash",
        "xyz\\       | xyz        | single backslash",
        "\"xyz\"     | \"xyz\"    | quotes",
        "xyz # note  | xyz # note | own line",
        "'xyz\\\nloops=1' | xyzloops=1 | next line"
      })
  void ambiguousPasswordKeepsItsMeaningWithAWarning(String typed, String password, String warning)
      throws IOException {
    Settings settings = read("\nuser.app.password = " + typed);
    assertThat(settings.users()).containsEntry("app", password);
    assertThat(settings.warnings())
        .singleElement()
        .asString()
        .startsWith(file() + ", line 2: user.app.password: ")
        .contains(warning)
        .doesNotContain("xyz");
  }

  @Test
  void theSuggestedEscapesSilenceTheWarnings() throws IOException {
    Settings settings = read("user.app.password = \\\"a\\\\b\\\" \\# c\\\\\nchunkservers = 4");
    assertThat(settings.users()).containsEntry("app", "\"a\\b\" # c\\");
    assertThat(settings.chunkServers()).isEqualTo(4);
    assertThat(settings.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chunkservers = 2          | chunkservers      | 3 to 64",
        "disk.engine = fast        | disk.engine       | auto, file or uring",
        "disk.size = 1,5G          | disk.size         | K, M, G or T",
        "disk.size = 99999999999T  | disk.size         | K, M, G or T",
        "lock.wait.timeout = 1.5s  | lock.wait.timeout | whole seconds",
        "chunk.size = 3G           | volume.size       | a multiple of chunk.size",
        "tls.key = C:\\users       | tls.key           | four hex digits",
        "chunk.sise = 1G           | chunk.sise        | polarj settings"
      })
  void errorsNameFileLineKeyAndAllowedValues(String line, String key, String allowed) {
    assertThatThrownBy(() -> read("# first\n\n" + line))
        .isInstanceOf(StartException.class)
        .hasMessageStartingWith(file() + ", line 3: " + key + ": ")
        .hasMessageContaining(allowed);
  }

  @Test
  void theLastOfTwoAssignmentsWinsWithAWarning() throws IOException {
    Settings settings = read("chunkservers = many\nchunkservers = 4");
    assertThat(settings.chunkServers()).isEqualTo(4);
    assertThat(settings.warnings()).singleElement().asString().contains("line 1", "line 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"user.a.password = xyz", "ctrl.database = jdbc:h2:x;PASSWORD=xyz"})
  void passwordsInAReadableFileAreReportedAndNeverListed(String text) throws IOException {
    assertThat(read(text).listing()).doesNotContain("xyz");
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(Settings.read(data).warnings()).singleElement().asString().contains("chmod 600");
  }

  @Test
  void theListingOfDefaultsIsAValidFile() throws IOException {
    Settings settings = read(Settings.describe());
    assertThat(settings.listing()).isEqualTo(Settings.describe());
    assertThat(settings.warnings()).isEmpty();
  }

  @Test
  void scrubAndCopyRatesFollowTheSizes() throws IOException {
    assertThat(read("").copyRate()).isEqualTo(64 << 20);
    assertThat(read("disk.size = 4T").copyRate()).isEqualTo(256 << 20);
    assertThat(read("").scrub().bytesPerSecondFor(1L << 30)).isEqualTo(32 << 20);
    assertThat(read("").scrub().bytesPerSecondFor(8L << 40) >> 20).isEqualTo(194);
    assertThat(read("scrub.rate = 1M").scrub().bytesPerSecondFor(8L << 40)).isEqualTo(1 << 20);
  }
}
