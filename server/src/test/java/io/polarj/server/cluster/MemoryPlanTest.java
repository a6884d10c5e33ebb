package io.polarj.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.config.MemoryLimit;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryPlanTest {
  private static final long GIB = 1L << 30;

  @TempDir Path root;

  private void write(String name, String line) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), line + "\n");
  }

  private MemoryPlan withTwoReplicas() {
    return MemoryPlan.of(TopologySource.options(2, 3406).read(root), false);
  }

  @Test
  void warnsOnlyIfTheSizesCannotFit() throws IOException {
    assertThat(withTwoReplicas().warnings(4 * GIB, 2 * GIB)).isEmpty();
    write(Settings.FILE, "buffer.pool.size = 48G\nreplica.buffer.pool.size = 8G");
    MemoryPlan large = withTwoReplicas();
    assertThat(large.warnings(80 * GIB, 10 * GIB)).isEmpty();
    assertThat(large.warnings(64 * GIB, 8 * GIB))
        .singleElement()
        .asString()
        .contains("pools (64 GiB)", "lower buffer.pool.size");
    assertThat(large.warnings(80 * GIB, 3 * GIB))
        .singleElement()
        .asString()
        .contains("a heap of 4096 MiB", "-Xmx");
  }

  @Test
  void theTotalHasThePoolsThePendingRedoAndTheHeaps() {
    assertThat(new MemoryPlan(64 * GIB, 2 * GIB, GIB).describe(80 * GIB))
        .contains("at least 68 GiB of this host's 80 GiB");
  }

  @ParameterizedTest
  @CsvSource({
    "16, 0::/, memory.max, max, 3072",
    "4, 0::/, memory.max, max, 2048",
    "128, 0::/a/b, other/memory.max, 1073741824, 16384",
    "1024, 0::/, memory.max, max, 30720",
    "128, 0::/a/b, a/memory.max, 2147483648, 1024",
    "128, 0::/, memory.max, 536870912, 256",
    "128, 4:memory:/docker/x, memory/memory.limit_in_bytes, 2147483648, 1024",
    "16, 4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, 3072"
  })
  void theLaunchersHeapFollowsTheHostAndItsCgroup(
      long hostGib, String group, String limitFile, String limit, int heapMib) throws Exception {
    write("proc/meminfo", "MemTotal: " + (hostGib << 20) + " kB");
    write("proc/self/cgroup", group);
    write("sys/fs/cgroup/" + limitFile, limit);
    Process script = new ProcessBuilder("../bin/heap-options", root.toString()).start();
    assertThat(new String(script.getInputStream().readAllBytes(), UTF_8))
        .contains("-Xmx" + heapMib + "m", "-Xms" + Math.min(512, heapMib) + "m");
    assertThat(script.waitFor()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2, 256", "8, 512"})
  void aBackupInAContainerGetsASmallHeapWhoeverStartsIt(long gib, int heapMib) throws Exception {
    write("proc/meminfo", "MemTotal: " + (64 << 20) + " kB");
    write("proc/self/cgroup", "0::/");
    write("sys/fs/cgroup/memory.max", "" + gib * GIB);
    ProcessBuilder script = new ProcessBuilder("../bin/heap-options", root.toString(), "backup");
    script.environment().put("POLARJ_AUTO_SIZE", "1");
    assertThat(script.start().inputReader().readLine()).startsWith("-Xmx" + heapMib + "m");
    assertThat(new MemoryLimit(gib * GIB).backupHeapMib()).isEqualTo(heapMib);
  }
}
