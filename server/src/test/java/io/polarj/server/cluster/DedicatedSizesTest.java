package io.polarj.server.cluster;

import static io.polarj.server.config.DatabaseKeys.BUFFER_POOL_SIZE;
import static io.polarj.server.config.DatabaseKeys.COLUMN_CACHE_SIZE;
import static io.polarj.server.config.DatabaseKeys.REDO_AGE_MAX;
import static io.polarj.server.config.DatabaseKeys.REDO_PENDING_MEMORY;
import static io.polarj.server.config.DatabaseKeys.REPLICA_BUFFER_POOL_SIZE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.backup.SourceSettings;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.config.VolumeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class DedicatedSizesTest {
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;
  private static final long TIB = 1L << 40;
  private static final Machine LARGE =
      new Machine(512 * GIB, 30 * GIB, 64, 10 * TIB, OptionalLong.empty(), 524_288);

  @TempDir Path data;

  /** The addresses are reserved for documentation, and nothing connects to them. */
  private HostPlan hostOfThree(String settings, String roles) throws IOException {
    String text =
        """
        cluster.id = 1
        %s
        [host a]
        id = 1
        address = 192.0.2.1
        [host b]
        id = 2
        address = 192.0.2.2
        [host c]
        id = 3
        address = 192.0.2.3
        [host d]
        id = 4
        address = 192.0.2.4
        roles = %s
        """
            .formatted(settings, roles);
    TopologyFile topology = TopologyFile.parse(data.resolve(TopologyFile.FILE), text);
    return new MultiHostPlan(
        data,
        topology.identity("d"),
        Settings.read(data, topology, "d"),
        new Ports("::1", 3406, 1));
  }

  private HostPlan databaseHost(String settings) throws IOException {
    return hostOfThree(settings, "storage, database, proxy");
  }

  private static Settings sized(HostPlan plan, boolean processes, Machine machine) {
    return plan.settings().withHostSizes(new DedicatedSizes(plan, processes, machine).choose());
  }

  @Test
  void largeHostGetsLargeSizes() throws IOException {
    assertThat(sized(databaseHost(""), true, LARGE).hostSizes().lines(""))
        .isEqualTo(
            """
            buffer.pool.size = 233472M
            replica.buffer.pool.size = 233472M
            column.cache.size = 29184M
            redo.age.max = 4096M
            redo.pending.memory = 5120M
            process.heap = 2048M
            max.connections = 10000
            copy.rate = 1024M
            """);
  }

  @Test
  void chosenSizesFitAnyMachineOrAreTheDefaults() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      long memory = (long) (GIB * Math.pow(2, random.nextDouble(0, 11)));
      long heap = Math.min(Math.clamp(memory / 8, 3 * GIB, 30 * GIB), memory / 2);
      Machine machine =
          new Machine(
              memory,
              heap,
              1 << random.nextInt(8),
              GIB << random.nextInt(5, 16),
              OptionalLong.empty(),
              1024L << random.nextInt(10));
      boolean processes = random.nextBoolean();
      HostPlan plan =
          random.nextBoolean()
              ? databaseHost("")
              : TopologySource.options(random.nextInt(16), 3406).read(data);
      Settings modest = plan.settings();

      Settings sized = sized(plan, processes, machine);

      String where = machine + " with " + plan.nodes().size() + " nodes";
      for (var size :
          List.of(BUFFER_POOL_SIZE, REPLICA_BUFFER_POOL_SIZE, COLUMN_CACHE_SIZE, REDO_AGE_MAX)) {
        assertThat(sized.get(size)).as(where).isGreaterThanOrEqualTo(modest.get(size));
      }
      assertThat(sized.get(REDO_PENDING_MEMORY)).as(where).isGreaterThan(sized.get(REDO_AGE_MAX));
      if (sized.get(BUFFER_POOL_SIZE) > modest.get(BUFFER_POOL_SIZE)) {
        assertThat(
                MemoryPlan.of(plan.withSettings(sized), processes)
                    .warnings(memory * 3 / 4, processes ? Long.MAX_VALUE : heap))
            .as(where)
            .isEmpty();
      }
      if (sized.maxConnections() > modest.maxConnections()) {
        int nodes = processes ? 1 : plan.nodes().size();
        assertThat(DescriptorLimit.warning(machine.descriptors(), sized.maxConnections(), nodes))
            .as(where)
            .isEmpty();
      }
    }
  }

  @Test
  void givenSettingKeepsItsValueAndTheOthersAllowForIt() throws IOException {
    long automatic = sized(databaseHost(""), true, LARGE).get(BUFFER_POOL_SIZE);

    Settings withColumns = sized(databaseHost("column.cache.size = 200G"), true, LARGE);
    Settings withPool = sized(databaseHost("buffer.pool.size = 8G"), true, LARGE);

    assertThat(withColumns.get(COLUMN_CACHE_SIZE)).isEqualTo(200 * GIB);
    assertThat(withColumns.get(BUFFER_POOL_SIZE)).isLessThan(automatic - 80 * GIB);
    assertThat(withPool.hostSizes().texts()).doesNotContainKey(BUFFER_POOL_SIZE.name());
    assertThat(withPool.get(REPLICA_BUFFER_POOL_SIZE)).isEqualTo(8 * GIB);
  }

  @Test
  void storageHostLeavesHalfOfItsLinkAndHasNoCaches() throws IOException {
    Machine tenGigabit =
        new Machine(64 * GIB, 8 * GIB, 64, 10 * TIB, OptionalLong.of(1200 * MIB), 524_288);

    Settings sized = sized(hostOfThree("", "storage"), true, tenGigabit);

    assertThat(sized.get(VolumeKeys.COPY_RATE)).isEqualTo(600 * MIB);
    assertThat(sized.hostSizes().texts()).containsOnlyKeys("copy.rate", "process.heap");
  }

  @Test
  void rolesReadTheStoredSizesAndBackupsLeaveThemOut() throws IOException {
    HostSizes sizes = sized(TopologySource.options(1, 3406).read(data), true, LARGE).hostSizes();
    sizes.store(data);
    Files.writeString(data.resolve(Settings.FILE), "replica.buffer.pool.size = 1G");

    Settings read = Settings.read(data);

    assertThat(read.hostSizes()).isEqualTo(sizes);
    assertThat(read.get(BUFFER_POOL_SIZE)).isGreaterThan(100 * GIB);
    assertThat(read.get(REPLICA_BUFFER_POOL_SIZE)).isEqualTo(GIB);
    assertThat(SourceSettings.of(read, GIB))
        .doesNotContainKey(BUFFER_POOL_SIZE.name())
        .containsEntry(REPLICA_BUFFER_POOL_SIZE.name(), "1G");
  }

  /** A missing mount is no error of the configuration, after which systemd would not retry. */
  @Test
  void missingDiskDirectoryIsLeftToTheCheckOfTheMachine() throws IOException {
    HostPlan plan = hostOfThree("", "storage\ndisk.1 = " + data.resolve("absent"));

    assertThat(Machine.of(plan).diskBytes()).isZero();
  }

  @Test
  void damagedFileIsReportedWithTheRemedy() throws IOException {
    Files.writeString(data.resolve(HostSizes.FILE), "buffer.pool.size = many");

    assertThatThrownBy(() -> Settings.read(data)).hasMessageContaining("empty the file");
  }
}
