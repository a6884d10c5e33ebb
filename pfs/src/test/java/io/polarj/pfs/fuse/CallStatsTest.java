package io.polarj.pfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CallStatsTest {
  private final CallStats stats = new CallStats();

  private List<String> lines() {
    return stats.table().lines().map(line -> line.strip().replaceAll(" +", " ")).toList();
  }

  @Test
  void countsAreCumulativeAcrossReports() {
    for (int i = 1; i <= 98; i++) {
      stats.ended(Call.WRITE, 10_000, false, 4096);
    }
    assertThat(lines())
        .containsExactly(
            "call count errors bytes p50 us p99 us max us", "write 98 0 401408 10.0 10.0 10.0");
    stats.ended(Call.WRITE, 200_000, false, 4096);
    stats.ended(Call.WRITE, 3_000_000, true, 0);
    stats.ended(Call.LOOKUP, 1_000, true, 0);
    assertThat(lines().get(1)).startsWith("lookup 1 1 0 1.0");
    // latencies have two significant digits
    assertThat(lines().get(2)).matches("write 100 1 405504 10.0 (199|200|201).\\d 30[01]\\d.\\d");
  }

  @Test
  void concurrentReportsLoseNoSamples() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      threads.add(
          Thread.ofPlatform()
              .start(() -> {
                for (int n = 1; n <= 10_000; n++) {
                  stats.ended(Call.READ, n, false, 1);
                }
              }));
    }
    while (threads.stream().anyMatch(Thread::isAlive)) {
      stats.table();
    }
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(lines().get(1)).startsWith("read 40000 0 40000 ");
  }
}
