package io.polarj.tools.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.JvmCaches;
import io.polarj.server.cluster.TestPorts;
import io.polarj.tools.campaign.Fault;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs a slice of {@code polarj bench faults}, and tests that its checker detects corruption. */
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
final class FaultTrialTest {
  private static final long ADDRESS = 48 << 10;
  @TempDir Path data;

  @Test
  @Timeout(600)
  void killedAndStoppedProcessesLoseNoAcknowledgedWrite() throws Exception {
    Set<Fault> faults = EnumSet.copyOf(StorageTestbed.FAULTS);
    faults.removeAll(Set.of(Fault.WIPED_DISK, Fault.DECOMMISSION));
    assertThat(survived(3, 15, faults))
        .anyMatch(fault -> fault.contains("killed") || fault.contains("paused"));
  }

  @Test
  @Timeout(600)
  void destroyedDiskIsReplacedInPlaceWhenThereIsNoSpareServer() throws Exception {
    assertThat(survived(3, 0, Set.of(Fault.WIPED_DISK))).containsExactly("wiped-disk");
  }

  @Test
  @Timeout(600)
  void decommissionedServerIsEmptiedWhileItsChunksAreWritten() throws Exception {
    assertThat(survived(4, 0, Set.of(Fault.DECOMMISSION))).containsExactly("decommission");
  }

  /** The campaign throws its first finding. */
  private Set<String> survived(int servers, int seconds, Set<Fault> faults) throws IOException {
    int port = TestPorts.freeBase() + 100;
    return new FaultTrial(servers, port, Duration.ofSeconds(seconds), 7, 1_000, faults)
        .run(data.resolve("trial"))
        .faults();
  }

  @Test
  void detectsFlippedBits() throws Exception {
    MemorySegment page = page(7);
    assertThat(Page.version(page, ADDRESS)).isEqualTo(7);
    byte[] bytes = (byte[]) page.heapBase().orElseThrow();
    for (int at = 0; at < bytes.length; at += 61) {
      bytes[at] ^= 0x10;
      assertThatThrownBy(() -> Page.version(page, ADDRESS))
          .as("byte %d", at)
          .isInstanceOf(Page.BadPageException.class);
      bytes[at] ^= 0x10;
    }
  }

  @Test
  void detectsTornMisplacedAndPartlyZeroPages() {
    MemorySegment torn = page(7);
    MemorySegment.copy(page(8), 8192, torn, 8192, 8192);
    assertThatThrownBy(() -> Page.version(torn, ADDRESS)).hasMessageContaining("torn");
    assertThatThrownBy(() -> Page.version(page(7), ADDRESS + Page.BYTES))
        .hasMessageContaining("belongs to");
    MemorySegment half = page(7);
    half.asSlice(0, Page.BLOCK_BYTES).fill((byte) 0);
    assertThatThrownBy(() -> Page.version(half, ADDRESS)).hasMessageContaining("torn");
    half.set(java.lang.foreign.ValueLayout.JAVA_BYTE, 100, (byte) 1);
    assertThatThrownBy(() -> Page.version(half, ADDRESS)).hasMessageContaining("zero in part");
  }

  @Test
  void detectsLostStaleAndUnsentVersions() {
    PageVersions versions = new PageVersions(2);
    versions.acknowledged(0, versions.send(0));
    long inDoubt = versions.send(0);
    assertThat(versions.check(0, versions.floor(0), 0)).startsWith("lost");
    assertThat(versions.check(0, versions.floor(0), 1)).isNull();
    assertThat(versions.check(0, versions.floor(0), inDoubt)).isNull();
    assertThat(versions.check(0, versions.floor(0), 1))
        .as("a write in doubt that was read once has happened")
        .startsWith("stale");
    assertThat(versions.check(0, versions.floor(0), 3)).startsWith("made up");
    assertThat(versions.check(1, versions.floor(1), 0)).isNull();
  }

  private static MemorySegment page(long version) {
    MemorySegment page = MemorySegment.ofArray(new byte[Page.BYTES]);
    Page.fill(page, ADDRESS, version);
    return page;
  }
}
