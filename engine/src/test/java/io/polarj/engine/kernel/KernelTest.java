package io.polarj.engine.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KernelTest {
  private static final int SPACE = 10;
  @TempDir Path directory;

  /** Every page of the space up to the high-water mark, as bytes without the checksum. */
  static Map<Long, byte[]> contents(PageStore store, int highWater) {
    Map<Long, byte[]> contents = new TreeMap<>();
    for (int pageNo = 0; pageNo < highWater; pageNo++) {
      Mtr mtr = store.read();
      var page = mtr.fix(PageId.of(SPACE, pageNo), Latch.SHARED);
      byte[] bytes = page.memory().toArray(ValueLayout.JAVA_BYTE);
      java.util.Arrays.fill(bytes, PageLayout.CRC, PageLayout.MAGIC, (byte) 0);
      contents.put(page.pageId(), bytes);
      mtr.commit();
    }
    return contents;
  }

  static int highWater(PageStore store) {
    Mtr mtr = store.read();
    int mark = mtr.fix(PageId.of(SPACE, 0), Latch.SHARED).memory().get(PageBytes.INT, 76);
    mtr.commit();
    return mark;
  }

  @Test
  void allPagesAreRebuiltFromRedoAlone() throws IOException {
    long seed = 7;
    try (LocalFileSystem fs = new LocalFileSystem(directory, false)) {
      KernelSettings settings = KernelSettings.small();
      KernelFormat.format(fs, settings, 1, 2);
      Kernel kernel = Kernel.open(fs, settings, Kernel.Environment.STANDALONE);
      kernel.spaces().create(SPACE);
      RandomPages random = new RandomPages(new Random(seed), SPACE);
      long last = 0;
      for (int i = 0; i < 3000; i++) {
        last = random.step(kernel);
      }
      int highWater = highWater(kernel);
      Map<Long, byte[]> before = contents(kernel, highWater);
      kernel.redo().flush();
      assertThat(kernel.redo().durableLsn()).isGreaterThanOrEqualTo(last);
      kernel.abandon();

      Kernel again = Kernel.open(fs, settings, Kernel.Environment.STANDALONE);
      assertThat(again.redo().recoveredLsn()).isGreaterThanOrEqualTo(last);
      again.start();
      Map<Long, byte[]> after = contents(again, highWater);
      assertThat(after.keySet()).isEqualTo(before.keySet());
      before.forEach((id, bytes) ->
          assertThat(after.get(id)).as("page %x seed %d", id, seed).isEqualTo(bytes));
      again.close();

      Kernel third = Kernel.open(fs, settings, Kernel.Environment.STANDALONE);
      assertThat(third.pagesToRecover()).isZero();
      Map<Long, byte[]> clean = contents(third, highWater);
      before.forEach((id, bytes) -> assertThat(clean.get(id)).isEqualTo(bytes));
      third.start();
      third.close();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stoppingEndsEveryThreadEvenIfRecoveryHasNotBegun(boolean abandons) {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    FaultyFileSystem disks = new FaultyFileSystem();
    KernelFormat.format(disks, KernelSettings.small(), 1, 2);
    Kernel kernel = Kernel.open(disks, KernelSettings.small(), Kernel.Environment.STANDALONE);
    kernel.spaces().create(SPACE);
    new RandomPages(new Random(1), SPACE).step(kernel);
    kernel.redo().flush();
    kernel.abandon();
    kernel = Kernel.open(disks, KernelSettings.small(), Kernel.Environment.STANDALONE);
    kernel.start(Duration.ofDays(1));
    assertThat(kernel.pagesToRecover()).isPositive();
    if (abandons) {
      kernel.abandon();
    } else {
      kernel.close();
    }
    assertThat(
            Thread.getAllStackTraces().keySet().stream().filter(thread -> !before.contains(thread)))
        .allMatch(thread -> thread.getClass() != Thread.class, "a thread of the JDK");
  }
}
