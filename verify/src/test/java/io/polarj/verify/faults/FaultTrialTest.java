package io.polarj.verify.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.JvmCaches;
import io.polarj.server.cluster.TestPorts;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.storage.StorageTestbed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs a slice of {@code polarj bench faults}. */
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
final class FaultTrialTest {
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
}
