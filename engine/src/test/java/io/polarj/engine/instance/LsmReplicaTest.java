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
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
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
  void scanOnAReplicaOutlivesTheExtentsThatItBeganWith() {
    compact();
    catchUp();
    primary
        .bounds()
        .purgeHorizon()
        .addRemoteHold(() -> new PurgeHold("replica", 0, replica.oldestSnapshot()));
    Transaction reader = begin(replica);
    assertThat(n(replica, reader, 1)).isEqualTo(10L);

    Table table = Fixture.open(replica, reader);
    try (RowCursor rows =
        table.scan(reader, table.def().primary(), KeyRange.ALL, false, false, ReadMode.SNAPSHOT)) {
      for (long id = 1; id <= 3; id++) {
        assertThat(rows.next().getLong(1)).isEqualTo(id * 10);
        long value = id;
        run(primary, t -> setN(primary, t, 3, value));
        compact();
        compact();
        assertThat(retiredBytes()).isZero();
        catchUp();
      }
      assertThat(rows.next()).isNull();
    }
    reader.commit();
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
