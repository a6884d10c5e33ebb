package io.polarj.pfs.polarswitch.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Checks that raising the epoch always completes, whatever the daemon does. */
final class RaiseTest {
  private final RingClient client = new RingClient("the test", 1, 0, 1 << 30);

  private void tick(long now) {
    client.tick(now);
    client.takeCompletions().forEach(completion -> completion.callback().run());
  }

  private static void assertFailed(CompletableFuture<Void> raise, Errno errno) {
    assertThat(raise).isCompletedExceptionally();
    assertThat(raise.exceptionNow())
        .isInstanceOfSatisfying(
            PfsException.class, error -> assertThat(error.errno()).isEqualTo(errno));
  }

  @Test
  void raiseTimesOutWithoutADaemon() {
    CompletableFuture<Void> raise = client.raiseEpoch(5, 1_000);
    tick(999);
    assertThat(raise).isNotDone();
    assertThat(client.wantedEpoch()).isEqualTo(5);
    tick(1_000);
    assertFailed(raise, Errno.EIO);
    assertThat(client.wantedEpoch()).isZero();
    assertThat(client.idle()).isTrue();
  }

  @Test
  void raiseAfterTheCloseFailsAtOnce() {
    client.close();
    assertFailed(client.raiseEpoch(5, 1_000), Errno.EBADF);
  }
}
