package io.polarj.engine.instance;

import io.polarj.engine.schema.IndexStructure;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the tests of transactions and locks on LSM tables. */
@Tag("slow")
class LsmTransactionsTest {
  @Nested
  class Isolation extends IsolationTest {
    @Override
    IndexStructure structure() {
      return IndexStructure.LSM;
    }
  }

  @Nested
  class LockMovement extends LockMovementTest {
    @Override
    IndexStructure structure() {
      return IndexStructure.LSM;
    }
  }

  @Nested
  class Prepared extends PreparedTransactionTest {
    @Override
    IndexStructure structure() {
      return IndexStructure.LSM;
    }
  }

  @Nested
  class Stress extends EngineStressTest {
    @Override
    IndexStructure structure() {
      return IndexStructure.LSM;
    }
  }

  @Nested
  class BulkHistory extends BulkHistoryTest {
    @Override
    IndexStructure structure() {
      return IndexStructure.LSM;
    }
  }

  @Nested
  class UndoneInsert extends UndoneInsertTest {
    @Override
    IndexStructure structure() {
      return IndexStructure.LSM;
    }
  }
}
