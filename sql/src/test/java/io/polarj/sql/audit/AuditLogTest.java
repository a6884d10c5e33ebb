package io.polarj.sql.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The audit log's lines, buffer and files. */
@NullMarked
final class AuditLogTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final int MEBIBYTE = 1 << 20;

  private final TestAudit audit = new TestAudit("all", AuditLog.OnFailure.REFUSE);
  private final AuditLog log = audit.log;

  private JsonLine line(int number, int padding) {
    return log.line("query").put("number", number).put("padding", "x".repeat(padding));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  private static List<String> read(Path directory, String field) throws IOException {
    List<JsonNode> records = new ArrayList<>();
    for (Path file : list(directory)) {
      records.addAll(TestAudit.parse(Files.readAllBytes(file)));
    }
    return TestAudit.show(records, field);
  }

  @Test
  void anyTextIsReadBackFromOneLine() throws IOException {
    Random random = new Random(SEED);
    int[] awkward = {'"', '\\', '\n', '\r', 0, 'u', '}', 0x85, 0x2028, 0xd83d, 0xdc80, 0xe0001};
    for (int i = 0; i <= Character.MAX_VALUE; i += 16) {
      StringBuilder text = new StringBuilder();
      for (int c = i; c < i + 16; c++) {
        text.append((char) c);
        random
            .ints(random.nextInt(3), 0, awkward.length)
            .forEach(n -> text.appendCodePoint(awkward[n]));
      }
      log.append(log.line("query").put("text", text.toString()), false);
      int[] valid = text.codePoints().map(c -> c >= 0xd800 && c <= 0xdfff ? 0xfffd : c).toArray();
      assertThat(TestAudit.show(audit.flush(), "text"))
          .as("seed %d", SEED)
          .containsExactly(new String(valid, 0, valid.length));
    }
  }

  @Test
  void aFullDiskLosesOnlyUnreservedRecordsBeyondTheBufferAndLeavesAGap() throws IOException {
    assertThat(log.reserve()).isTrue();
    audit.full = true;
    for (int i = 0; i < 8; i++) {
      audit.nanos = i * 1_000_000L;
      log.append(line(i, 3 * MEBIBYTE), i == 7);
      assertThat(audit.flush()).isEmpty();
    }
    assertThat(log.reserve()).isFalse();
    assertThat(log.status())
        .containsEntry("Polarj_audit_lost_records", 2L)
        .containsEntry("Polarj_audit_failing", 1L);

    audit.full = false;
    assertThat(TestAudit.show(audit.flush(), "number", "since", "lost"))
        .containsExactly("0", "1", "2", "3", "4", "7", "1970-01-01T00:00:00.005Z 2");
    assertThat(log.reserve()).isTrue();
    assertThat(log.pendingBytes()).isZero();
    assertThat(audit.flush()).isEmpty();
  }

  @Test
  void aSlowDiskDelaysReservationsAndAStalledOneRefusesThem() throws Exception {
    CompletableFuture<Boolean> delayed = reserveBehindBacklog();
    audit.flush();
    assertThat(delayed.get(1, TimeUnit.MINUTES)).isTrue();

    CompletableFuture<Boolean> stalled = reserveBehindBacklog();
    audit.nanos = AuditLog.STALL_NANOS + 1;
    assertThat(stalled.get(1, TimeUnit.MINUTES)).isFalse();
    assertThat(log.failing()).isTrue();

    audit.flush();
    audit.nanos = 10 * AuditLog.STALL_NANOS;
    log.append(line(0, 0), true);
    assertThat(log.failing()).as("idle time is no stall").isFalse();
  }

  private CompletableFuture<Boolean> reserveBehindBacklog() {
    log.append(line(0, AuditLog.BUFFER_BYTES / 2), true);
    CompletableFuture<Boolean> reserved = new CompletableFuture<>();
    Thread session = Thread.ofPlatform().daemon().start(() -> reserved.complete(log.reserve()));
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> session.getState() == Thread.State.TIMED_WAITING);
    return reserved;
  }

  @Test
  void aRecordIsWrittenInOnePeriodAndDurableInTen() throws IOException {
    log.append(line(0, 0), false);
    assertThat(audit.flush()).hasSize(1);
    for (int period = 2; period <= 10; period++) {
      audit.flush();
    }
    assertThat(audit.unsyncedBytes).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void gapsCoverEveryRecordBeforeAFailedSync(int failures) throws IOException {
    List<JsonNode> written = new ArrayList<>();
    for (int period = 1; period <= 40; period++) {
      audit.nanos = period * 1_000_000L;
      if (period == 11) {
        audit.failingSyncs = failures;
      }
      log.append(line(period, 0), false);
      written.addAll(audit.flush());
      assertThat(log.failing()).isEqualTo(period >= 20 && period < 20 + failures);
    }
    List<JsonNode> gaps = written.stream().filter(record -> record.has("unsynced")).toList();
    assertThat(TestAudit.show(gaps, "event", "since"))
        .hasSize(Math.min(failures, 2))
        .containsOnly("gap 1970-01-01T00:00:00.010Z");
    assertThat(gaps.getLast().get("unsynced").asInt()).isGreaterThanOrEqualTo(10 + failures - 1);
  }

  @Test
  void noRecordIsLostForItsOwnSize() throws IOException {
    log.append(line(1, AuditLog.BUFFER_BYTES + 1), false);
    assertThat(TestAudit.show(audit.flush(), "number")).containsExactly("1");
  }

  @Test
  void rotationKeepsTheNewestRecordsWithinItsBoundAcrossRestarts(@TempDir Path directory)
      throws IOException {
    for (int run = 0; run < 4; run++) {
      AuditFiles files = new AuditFiles(directory, "n", 10_000);
      for (int i = 0; i < 25; i++) {
        files.write(line(25 * run + i, 100).toBytes());
      }
    }
    List<String> kept = read(directory, "number");
    assertThat(kept)
        .isEqualTo(IntStream.range(100 - kept.size(), 100).mapToObj(String::valueOf).toList());
    assertThat(list(directory).stream().mapToLong(file -> file.toFile().length()).sum())
        .isBetween(7_500L, 10_200L);
    assertThat(Files.getPosixFilePermissions(list(directory).getLast()))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void aTornLineDoesNotDamageTheNextRun(@TempDir Path directory) throws IOException {
    byte[] torn = line(2, 20_000).toBytes();
    for (int length : new int[] {1, 8191, 8192, 8193, torn.length - 1}) {
      Path file = Files.write(directory.resolve("n-000007.jsonl"), line(1, 0).toBytes());
      Files.write(file, Arrays.copyOf(torn, length), StandardOpenOption.APPEND);
      new AuditFiles(directory, "n", MEBIBYTE).write(line(3, 0).toBytes());
      assertThat(read(directory, "number")).containsExactly("1", "3");
    }
  }

  @Test
  void writingContinuesAfterAPartialWriteAndInAnEmptiedOrDeletedFile(@TempDir Path directory)
      throws IOException {
    AuditFiles files = new AuditFiles(directory, "n", MEBIBYTE);
    files.write(line(1, 0).toBytes());
    Path file = list(directory).getFirst();
    Files.write(file, Arrays.copyOf(line(2, 0).toBytes(), 20), StandardOpenOption.APPEND);
    files.write(line(2, 0).toBytes());
    assertThat(read(directory, "number")).containsExactly("1", "2");

    Files.write(file, new byte[0]);
    files.write(line(3, 0).toBytes());
    assertThat(read(directory, "number")).containsExactly("3");

    Files.delete(file);
    files.sync();
    files.write(line(4, 0).toBytes());
    assertThat(read(directory, "number")).containsExactly("4");
  }
}
