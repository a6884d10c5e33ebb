package io.polarj.server.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.NodeStatus;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.storage.protocol.DiskState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class DiskHeadroomTest {
  private static final Address ADDRESS = new Address("127.0.0.1", 1);

  /** A disk of 2,000 blocks, whose margin is 100. */
  private static NodeStatus disk(boolean live, int chunks, long freeBlocks) {
    return new NodeStatus(
        1, ADDRESS, "", live, 0, DiskState.HEALTHY, "", 2000, freeBlocks, chunks, 0);
  }

  private static ServiceStatus pageServer(boolean live, Map<String, String> details) {
    return new ServiceStatus(
        new ServiceInfo(
            "p", ServiceKind.PAGE_SERVER, 0, ADDRESS, 0, 0, 0, 0, 0, "serving", details),
        live,
        0);
  }

  @Test
  void instanceCountsItsOwnShareAlthoughANeighbourHasFilledTheRest() {
    ServiceInfo primary =
        new ServiceInfo(
            "p", ServiceKind.PRIMARY, 0, ADDRESS, 0, 0, 0, 0, 0, "", Map.of("spare_bytes", "5"));
    StatusReply status =
        new StatusReply(
            0,
            0,
            List.of(disk(true, 1, 90)),
            List.of(new ServiceStatus(primary, true, 0)),
            List.of());

    assertThat(DiskHeadroom.of(status, 3, false)).isEqualTo(5);
  }

  @Test
  void fullestLiveDiskWithDataDecides() {
    StatusReply status =
        new StatusReply(
            0,
            0,
            List.of(disk(true, 1, 90), disk(true, 1, 900), disk(false, 1, 0), disk(true, 0, 0)),
            List.of(
                pageServer(true, Map.of("spare_bytes", "-7")),
                pageServer(false, Map.of("spare_bytes", "-9")),
                pageServer(true, Map.of())),
            List.of());
    assertThat(DiskHeadroom.of(status, 3, false)).isEqualTo(-10 * 65536);
    assertThat(DiskHeadroom.of(status, 1, false)).isEqualTo(-20 * 65536);
    assertThat(DiskHeadroom.of(status, 3, true)).isEqualTo(-7);
  }
}
