package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import io.polarj.server.role.ChunkServerRole;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** An operator's commands from the failure of one disk to its replacement. */
@NullMarked
@Tag("heavy")
final class DegradedCommandsTest {
  @Test
  void snapshotsAndClonesWorkAndTheReplacementLogsNoError(@TempDir Path data, @TempDir Path target)
      throws Exception {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    EmbeddedPolarJ.start(data, 0).close();
    Path disk = KnownDisks.diskFile(data, 3);
    try (FileChannel file = FileChannel.open(disk, StandardOpenOption.WRITE)) {
      file.truncate(file.size() / 2);
    }
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data, 0)) {
      Tool check = Tool.run("check", "--data=" + data);
      assertThat(check.code()).as(check.toString()).isZero();
      assertThat(check.out()).contains("are valid");
      assertThat(check.err()).contains("ChunkServer 3 has a failed disk");
      Tool.run("backup", "create", "--to=" + target, "--data=" + data).done();
    }

    Files.delete(disk);
    Logger log = (Logger) LoggerFactory.getLogger(ChunkServerRole.class);
    ListAppender<ILoggingEvent> events = new ListAppender<>();
    events.start();
    log.addAppender(events);
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data, 0)) {
      assertThat(disk).exists();
    } finally {
      log.detachAppender(events);
    }
    assertThat(events.list)
        .filteredOn(event -> event.getFormattedMessage().contains(disk.toString()))
        .noneMatch(event -> event.getLevel() == Level.ERROR);
  }
}
