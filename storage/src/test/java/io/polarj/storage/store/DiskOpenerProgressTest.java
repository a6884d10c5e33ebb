package io.polarj.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.polarj.platform.progress.Progress;
import io.polarj.platform.progress.ProgressDisplay;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.protocol.ChunkId;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@NullMarked
final class DiskOpenerProgressTest {
  @Test
  void slowRecoveryReportsTheTimeLeft() {
    DiskBench bench = DiskBench.formatted(4 << 20);
    bench.openOrFail();
    bench.create().blocks().write(0, DiskBench.pattern(1, 4096), _ -> bench.disk.sync(_ -> {}));
    bench.loop.run();
    DiskBench.create(bench.disk, new ChunkId(1, 1), DiskBench.CHUNK_BYTES, (_, _) -> {});
    bench.loop.run();
    bench.crash(new RandomStream(1));
    bench.loop.slowDown(ProgressDisplay.log().interval().toNanos());

    Logger logger = (Logger) LoggerFactory.getLogger(Progress.class);
    Level before = logger.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.INFO);
    try {
      bench.openOrFail();
    } finally {
      logger.setLevel(before);
      logger.detachAppender(log);
    }

    assertThat(log.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .anyMatch(line -> line.matches("disk 3: reading the block table: .*100%.*"))
        .anyMatch(line -> line.matches("disk 3: replaying the WAL.* left"));
  }
}
