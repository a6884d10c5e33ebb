package io.polarj.sql.locking;

import io.polarj.engine.schema.IndexStructure;
import org.junit.jupiter.api.Tag;

/** LSM tables lock what B+trees lock. */
@Tag("system")
class LsmLockingScenariosTest extends LockingScenariosTest {
  @Override
  IndexStructure structure() {
    return IndexStructure.LSM;
  }
}
