package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.BinlogSettings;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException.HistoryUnavailable;
import io.polarj.engine.storage.TestStorage;
import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs seeded histories of clock steps, failovers and power failures against a model that knows the
 * true time (T6). The recycle bin, the binary log and the flashback window must keep everything for
 * their retention, and give it up afterwards. Every fourth seed runs at format level 0.5, which
 * records no clock and promises only that the bin and the binary log are not shortened.
 */
@NullMarked
@Tag("slow")
final class ClockStepModelTest {
  private static final long RETENTION_SECONDS = 3600;
  private static final Duration RETENTION = Duration.ofSeconds(RETENTION_SECONDS);

  /** Near the end of a retention or a period, either answer is right. */
  private static final long MARGIN_SECONDS = 4;

  private static final long[] STEP_SECONDS = {10, 300, 2000, 7200, 30 * 86_400L, 3650 * 86_400L};

  static LongStream seeds() {
    long first = Long.getLong("polarj.seed", 0);
    return LongStream.range(first, first + Long.getLong("polarj.seeds", 4));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noStepShortensARetentionOrFalsifiesARead(long seed) {
    FormatLevel level = seed % 4 == 3 ? FormatLevel.V0_5 : FormatLevel.NEWEST;
    try (TimedDatabase database = new TimedDatabase(TestStorage.Mode.VOLUME, level)) {
      new Run(database, level == FormatLevel.NEWEST, new Random(seed)).run();
    }
  }

  /** A commit of the row's value, a logged row and a dropped table, all with this number. */
  private record Change(long number, long runSeconds, Instant shown, long file) {}

  /** The clock showed {@code shown} when the primaries had run for {@code runSeconds}. */
  private record Span(long runSeconds, Instant shown, long seconds) {
    /** Whether it showed the time after that much running, with the ends moved by a margin. */
    boolean shows(Instant time, long afterRunSeconds, long margin) {
      long at = Duration.between(shown, time).toSeconds();
      return at >= -margin && at <= seconds + margin && runSeconds + at >= afterRunSeconds - margin;
    }
  }

  private static final class Run {
    private final TimedDatabase database;
    private final boolean recorded;
    private final Random random;
    private final List<Change> changes = new ArrayList<>();
    private final List<Span> spans = new ArrayList<>();
    private long runSeconds;
    private long clockErrorSeconds;
    private int answers;

    Run(TimedDatabase database, boolean recorded, Random random) {
      this.database = database;
      this.recorded = recorded;
      this.random = random;
    }

    void run() {
      configure();
      database.keep(RETENTION, 0);
      Fixture.createTable(database.primary);
      Fixture.run(database.primary, t -> Fixture.insert(database.primary, t, 0, 0L, "counter"));
      spans.add(new Span(0, database.now(), 0));
      for (int round = 0; round < 25; round++) {
        pass(10 + random.nextInt(600));
        change();
        pass(10);
        switch (random.nextInt(6)) {
          case 0, 1 -> restart(() -> database.stepClock(nextStep()));
          case 2 -> restart(() -> database.failOver(nextStep()));
          case 3 ->
              restart(() -> {
                database.stepClock(Duration.ofSeconds(random.nextInt(20_000))); // Downtime.
                database.losePower(random);
              });
          default -> pass(10);
        }
        pass(10);
        changes.forEach(this::verify);
        verifyBinlog();
      }
      assertThat(answers).isGreaterThanOrEqualTo(recorded ? 10 : 0);
      if (recorded) {
        verifyExpiry();
      }
    }

    /** Every other step corrects the clock. */
    private Duration nextStep() {
      long step =
          clockErrorSeconds != 0 && random.nextBoolean()
              ? -clockErrorSeconds
              : STEP_SECONDS[random.nextInt(STEP_SECONDS.length)] * (random.nextBoolean() ? 1 : -1);
      if (Math.abs(clockErrorSeconds + step) > 7500 * 86_400L) {
        step = -clockErrorSeconds;
      }
      clockErrorSeconds += step;
      return Duration.ofSeconds(step);
    }

    private void restart(Runnable disturbance) {
      disturbance.run();
      spans.add(new Span(runSeconds, database.now(), 0));
      configure();
    }

    private void configure() {
      database.primary.recycleBin().retention(RETENTION);
      database
          .primary
          .binlog()
          .turnOn(() -> new BinlogSettings(RETENTION_SECONDS, 1L << 40, 1 << 20));
    }

    private void pass(long seconds) {
      database.moveClock(Duration.ofSeconds(seconds));
      runSeconds += seconds;
      Span open = spans.removeLast();
      spans.add(new Span(open.runSeconds, open.shown, open.seconds + seconds));
      database.primary.jobs().retention().runOnce();
      database.settle();
    }

    private void change() {
      PrimaryEngine primary = database.primary;
      long number = changes.size() + 1L;
      primary.binlog().rotate();
      long file = LoggedRows.end(primary).number();
      primary.createTable(Fixture.table("t" + number));
      primary.dropTable(SCHEMA, "t" + number, 5);
      Fixture.run(
          primary,
          t -> {
            Fixture.setN(primary, t, 0, number);
            LoggedRows.insert(primary, t, number, 0);
          });
      primary.binlog().rotate();
      changes.add(new Change(number, runSeconds, database.now(), file));
    }

    private boolean mustBeKept(Change change) {
      return runSeconds - change.runSeconds < RETENTION_SECONDS - MARGIN_SECONDS;
    }

    private void verify(Change change) {
      List<BinEntry> entries =
          BinEntry.all(database.primary.catalog()).stream()
              .filter(entry -> entry.origin().table().equals("t" + change.number))
              .toList();
      if (!mustBeKept(change)) {
        if (recorded && runSeconds - change.runSeconds > RETENTION_SECONDS + MARGIN_SECONDS) {
          assertThat(entries).as("expired %s", change).isEmpty();
        }
        return;
      }
      assertThat(entries).as("entry of %s", change).hasSize(1);
      if (recorded) {
        Engine engine = random.nextBoolean() ? database.primary : database.replica;
        long shownMicros = engine.clockHistory().wallMicros(entries.getFirst().origin().micros());
        assertThat(Instant.EPOCH.plus(shownMicros, ChronoUnit.MICROS))
            .isBetween(change.shown.minusSeconds(1), change.shown);
        verifyRead(engine, change);
      }
    }

    private void verifyRead(Engine engine, Change change) {
      if (occurrences(change, MARGIN_SECONDS) == 1) {
        assertThat(read(engine, change.shown)).as("%s", change).isEqualTo(change.number);
        answers++;
      } else if (occurrences(change, -MARGIN_SECONDS) > 1) {
        assertThatThrownBy(() -> read(engine, change.shown), "%s", change)
            .isInstanceOf(HistoryUnavailable.class)
            .hasMessageMatching(".*stepped back, and showed it \\S+ s and \\S+ s.* ago.*");
      }
    }

    private long occurrences(Change change, long margin) {
      return spans.stream()
          .filter(span -> span.shows(change.shown, runSeconds - RETENTION_SECONDS, margin))
          .count();
    }

    private static long read(Engine engine, Instant time) {
      Transaction reader = Fixture.begin(engine);
      try {
        Table table = Fixture.open(engine, reader).asOf(reader, time);
        return table
            .get(reader, table.def().primary(), new Object[] {0L}, ReadMode.SNAPSHOT)
            .getLong(1);
      } finally {
        reader.commit();
      }
    }

    /** The publisher expires files before it publishes, and each change has a file of its own. */
    private void verifyBinlog() {
      LoggedRows.commit(database.primary, -spans.size() * 1_000_000L - runSeconds, 0);
      long last = LoggedRows.end(database.primary).number();
      assertThat(database.primary.binlog().files().getFirst().number())
          .isLessThanOrEqualTo(
              changes.stream().filter(this::mustBeKept).mapToLong(Change::file).min().orElse(last));
    }

    private void verifyExpiry() {
      database.primary.binlog().rotate();
      pass(RETENTION_SECONDS + MARGIN_SECONDS);
      pass(1);
      assertThat(BinEntry.all(database.primary.catalog())).isEmpty();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> database.primary.binlog().files().size() == 1);
      Instant oldest = database.primary.flashback().status().oldest().orElseThrow();
      assertThat(Duration.between(oldest, database.now()))
          .isBetween(RETENTION, RETENTION.plusSeconds(MARGIN_SECONDS));
    }
  }
}
