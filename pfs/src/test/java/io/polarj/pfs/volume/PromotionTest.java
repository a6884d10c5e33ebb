package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.NEW;
import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.writer;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A read-only mount either becomes the writer or remains a working reader. */
final class PromotionTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 1024, false);

  private final MemoryVolumeDevice device;

  PromotionTest() throws IOException {
    device = formatted(8 << 20, OPTIONS);
  }

  /** The promotion fails while freeing an orphan left by the previous writer. */
  @Test
  void mountWhosePromotionFailsFollowsTheNextWriterAndCanBePromotedLater() throws Exception {
    PfsVolume dies = writer(device);
    dies.open("/nameless", NEW);
    dies.unlink("/nameless");
    MemoryVolumeDevice own = device.reopen(true);
    LoopedDevice looped = new LoopedDevice(own, (int) OPTIONS.journalBytes());
    PfsVolume fs = PfsVolume.mountReadOnly(looped, SystemClock.INSTANCE);
    looped.holds = looped::inJournal;
    Background promotion = Background.start(() -> fs.promote(lock(own)));
    Awaitility.await().atMost(1, MINUTES).until(() -> looped.held != null);
    own.failNextWrite();
    looped.loop.execute(looped.held);
    assertThatThrownBy(promotion::join).hasStackTraceContaining("this write failed");

    assertThat(fs.readOnly()).isTrue();
    PfsVolume next = writer(device.reopen(false));
    next.mkdir("/next");
    fs.refresh();
    assertThat(fs.readdir("/")).extracting("name").containsExactly("next");
    next.close();
    fs.promote(lock(own));
    fs.mkdir("/own");
    assertThat(fs.readdir("/")).extracting("name").containsExactly("next", "own");
  }

  @Test
  void promotionSucceedsWhenTheSizeIsUnavailable() throws IOException {
    MemoryVolumeDevice own = device.reopen(true);
    PfsVolume fs = PfsVolume.mountReadOnly(own, SystemClock.INSTANCE);
    own.failSizeRefresh();
    fs.promote(lock(own));
    fs.mkdir("/own");
    assertThat(fs.exists("/own")).isTrue();
  }
}
