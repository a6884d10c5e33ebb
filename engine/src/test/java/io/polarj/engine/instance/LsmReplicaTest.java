package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.LsmIndexStatus;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.trx.PurgeHold;
import org.junit.jupiter.api.Test;

/** A replica of an LSM table: all that a B+tree must do, and following changes of the shape. */
class LsmReplicaTest extends ReplicaEngineTest {
  @Override
  IndexStructure structure() {
    return IndexStructure.LSM;
  }

  private long retiredBytes() {
    return primary.lsmIndexes().stream().mapToLong(LsmIndexStatus::retiredBytes).sum();
  }

  private void compact() {
    primary.diagnostics().purgeNow();
    primary.diagnostics().compactLsmTrees();
  }

  @Test
  void replicaFollowsSwitchesFlushesAndCompactions() {
    for (long round = 1; round <= 6; round++) {
      long value = round;
      run(primary, t -> setN(primary, t, 1, value));
      if (round % 3 == 1) {
        primary.diagnostics().flushMemtables();
      } else if (round % 3 == 2) {
        compact();
      }
      catchUp();
      run(replica, t -> assertThat(n(replica, t, 1)).isEqualTo(value));
      run(replica, t -> assertThat(ids(replica, t, 1, KeyRange.ALL)).containsExactly(1L, 2L, 3L));
    }
  }

  @Test
  void snapshotOnAReplicaHoldsBackTheReleaseOfExtents() {
    compact();
    catchUp();
    primary
        .bounds()
        .purgeHorizon()
        .addRemoteHold(() -> new PurgeHold("replica", 0, replica.oldestSnapshot()));
    Transaction reader = begin(replica);
    assertThat(n(replica, reader, 1)).isEqualTo(10L);

    run(primary, t -> setN(primary, t, 1, 11L));
    compact();
    catchUp();
    compact();
    assertThat(retiredBytes()).isPositive();
    assertThat(n(replica, reader, 1)).isEqualTo(10L);

    reader.commit();
    compact();
    catchUp();
    compact();
    assertThat(retiredBytes()).isZero();
  }

  @Test
  void snapshotThatPurgeNoLongerWaitsForNeverSeesARowWithoutItsHeader() {
    Transaction reader = begin(replica);
    assertThat(n(replica, reader, 1)).isEqualTo(10L);
    run(primary, t -> insert(primary, t, 4, 40L, "u4"));
    compact();
    catchUp();
    assertThatThrownBy(() -> n(replica, reader, 4))
        .isInstanceOf(EngineException.SnapshotTooOld.class);
    reader.rollback();
  }
}
