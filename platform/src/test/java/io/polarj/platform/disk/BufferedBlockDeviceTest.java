package io.polarj.platform.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.loop.ThreadLoop;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The fallback for file systems without direct I/O keeps the whole device contract. */
final class BufferedBlockDeviceTest extends BlockDeviceContract {
  @Override
  BlockDevice open(Path path, ThreadLoop loop) throws IOException {
    return FileBlockDevice.open(path, FileAccess.BUFFERED, loop);
  }

  @Test
  void aFileSystemThatRefusesDirectIoIsDetected() {
    assertThat(FileAccess.probe(Path.of("/proc/self/status"))).isEqualTo(FileAccess.BUFFERED);
  }
}
