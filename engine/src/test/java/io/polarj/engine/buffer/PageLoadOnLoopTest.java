package io.polarj.engine.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.page.PageId;
import io.polarj.platform.loop.ThreadLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class PageLoadOnLoopTest {
  private static final int SPACE = 10;
  private static final KernelSettings SETTINGS =
      new KernelSettings(32L << 20, 1 << 20, 4 << 20, 64 << 20, 75);

  @Test
  void anEventLoopGetsAnErrorInsteadOfWaitingForItself() {
    FaultyFileSystem volume = new FaultyFileSystem();
    KernelFormat.format(volume, SETTINGS, 1, 2);
    try (Kernel kernel = Kernel.open(volume, SETTINGS, Kernel.Environment.STANDALONE);
        ThreadLoop loop = ThreadLoop.start("storage")) {
      kernel.spaces().create(SPACE);
      Runnable load = () -> kernel.pool().fix(PageId.of(SPACE, 1000));
      assertThat(CompletableFuture.runAsync(load, loop::execute))
          .failsWithin(Duration.ofMinutes(1))
          .withThrowableThat()
          .withMessageContaining("an event loop must load no page");
    }
  }
}
