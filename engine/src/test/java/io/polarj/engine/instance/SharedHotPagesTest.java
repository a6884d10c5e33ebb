package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
final class SharedHotPagesTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final FaultyFileSystem volume = new FaultyFileSystem();
  private final SharedHotPages list = new SharedHotPages();
  private PrimaryEngine engine =
      StoredDatabase.create(
          DatabaseStorage.onVolume(volume), EngineConfig.small(), FormatLevel.V0_5);

  @AfterEach
  void close() {
    engine.close();
  }

  @Test
  void theNextPrimaryLoadsTheListedPages() throws IOException {
    engine.raiseFormatLevel(FormatLevel.V0_6);
    Fixture.createTable(engine);
    Fixture.run(
        engine,
        t ->
            LongStream.range(0, 2_000)
                .forEach(id -> Fixture.insert(engine, t, id, id, id + "u".repeat(200))));
    long[] hot = engine.hotPages().pageIds();
    list.save(engine);
    engine.close();
    engine = StoredDatabase.open(volume, EngineConfig.small());
    assertThat(missing(hot)).isGreaterThan(30);
    SharedHotPages.preload(engine, volume, LIMIT);
    await().atMost(LIMIT).until(() -> missing(hot) == 0);
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  private long missing(long[] pageIds) {
    return Arrays.stream(pageIds).filter(id -> !engine.kernel().pool().isCached(id)).count();
  }

  @Test
  void theListNeedsItsFormatLevelAndIsRetriedAfterAFullVolume() throws IOException {
    list.save(engine);
    assertThat(volume.exists(SharedHotPages.FILE.path())).isFalse();
    engine.raiseFormatLevel(FormatLevel.V0_6);
    volume.full(true);
    assertThat(catchThrowable(() -> list.save(engine)))
        .matches(e -> e == null || e instanceof IOException);
    assertThat(volume.exists(SharedHotPages.FILE.path())).isFalse();
    volume.full(false);
    await()
        .atMost(LIMIT)
        .until(() -> {
          list.save(engine);
          return volume.exists(SharedHotPages.FILE.path());
        });
  }

  @Test
  void aListOfAnotherHistoryOrWithAWrongCountIsRefused() throws IOException {
    long lsn = engine.redo().durableLsn();
    SharedHotPages.FILE.write(volume, new MessageWriter().putLong(lsn).putLong(2).putInt(0));
    assertThatThrownBy(() -> SharedHotPages.preload(engine, volume, LIMIT))
        .isInstanceOf(EngineException.UnknownPosition.class);
    SharedHotPages.FILE.write(volume, new MessageWriter().putLong(lsn).putLong(2).putInt(1 << 30));
    assertThatThrownBy(() -> SharedHotPages.preload(engine, volume, LIMIT))
        .isInstanceOf(MalformedMessageException.class);
  }
}
