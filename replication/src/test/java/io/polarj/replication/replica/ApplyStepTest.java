package io.polarj.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.instance.EngineConfig;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.engine.instance.StoredDatabase;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.clock.SystemClock;
import io.polarj.replication.ReplicationSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R9: a slow replica reports its progress often enough that it does not count as stuck. */
@NullMarked
final class ApplyStepTest {
  private static final ReplicationSettings SETTINGS = ReplicationSettings.defaults();

  private final BlockingQueue<Long> reports = new LinkedBlockingQueue<>();
  private LocalFileSystem files;
  private PrimaryEngine primary;
  private ReplicaApplier applier;

  @BeforeEach
  void attach(@TempDir Path directory) throws Exception {
    files = new LocalFileSystem(directory, false);
    primary = StoredDatabase.create(files, EngineConfig.small());
    primary.redo().hold(() -> 0);
    applier =
        new ReplicaApplier(
            DatabaseStorage.onVolume(files),
            EngineConfig.small(),
            SETTINGS.applyStepBytes(),
            new ServingGate(SystemClock.INSTANCE),
            SystemClock.INSTANCE,
            new ReplicaApplier.Listener() {
              @Override
              public void applied() {
                reports.add(applier.appliedLsn());
              }

              @Override
              public void failed(Throwable error) {
                throw new AssertionError(error);
              }
            });
    applier.start();
    applier.attached(new Attachment(1, 1, 1, false, 0, 0));
  }

  @AfterEach
  void close() throws Exception {
    applier.close();
    primary.abandon();
    files.close();
  }

  @Test
  void aReplicaThatApplies32KibPerSecondFinishesEachStepInTime() throws Exception {
    long limitBytes = (32 << 10) * SETTINGS.stallMillis() / 1000;

    assertThat(stepsThroughBacklog(/* groups= */ 2000, /* groupBytes= */ 1000))
        .allMatch(bytes -> bytes <= limitBytes);
  }

  @Test
  void aGroupThatExceedsAStepIsApplied() throws Exception {
    int groupBytes = (int) (3 * SETTINGS.applyStepBytes());

    assertThat(stepsThroughBacklog(/* groups= */ 3, groupBytes))
        .filteredOn(bytes -> bytes > groupBytes)
        .hasSize(3);
  }

  /** Announces the groups at once, and returns by how much each report has advanced. */
  private List<Long> stepsThroughBacklog(int groups, int groupBytes) throws InterruptedException {
    long applied = nextReport();
    for (int i = 0; i < groups; i++) {
      Mtr mtr = primary.kernel().begin();
      mtr.logical(LogicalType.FOREIGN, new byte[groupBytes]);
      mtr.commit();
    }
    long end = primary.kernel().redo().newestLsn();
    primary.kernel().redo().waitDurable(end);
    applier.announced(end, 0, 0);
    List<Long> steps = new ArrayList<>();
    while (applied < end) {
      steps.add(nextReport() - applied);
      applied += steps.getLast();
    }
    return steps;
  }

  private long nextReport() throws InterruptedException {
    Long lsn = reports.poll(5, TimeUnit.MINUTES);
    assertThat(lsn).as("the applier's next report").isNotNull();
    return lsn;
  }
}
