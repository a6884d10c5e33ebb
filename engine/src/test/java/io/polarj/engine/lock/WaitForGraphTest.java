package io.polarj.engine.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.error.EngineException;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitForGraphTest {
  private final WaitForGraph graph = new WaitForGraph();
  private final LockOwner first = new LockOwner();
  private final LockOwner second = new LockOwner();
  private final LockOwner running = new LockOwner();

  /** A request whose blockers change once the search has read them. */
  private static final class ScriptedWait extends Wait {
    private final LockOwner laterBlocker;
    private LockOwner blocker;

    ScriptedWait(LockOwner owner, LockOwner blocker, LockOwner laterBlocker) {
      super(owner);
      this.blocker = blocker;
      this.laterBlocker = laterBlocker;
    }

    @Override
    List<LockOwner> blockers() {
      List<LockOwner> current = List.of(blocker);
      blocker = laterBlocker;
      return current;
    }

    @Override
    boolean withdraw() {
      return true;
    }

    @Override
    LockReport.Lock describe() {
      return LockReport.Lock.metadata("s", "t", "EXCLUSIVE");
    }
  }

  @Test
  void cycleOfCurrentEdgesIsADeadlock() {
    second.currentWait = new ScriptedWait(second, first, first);
    assertThatThrownBy(() -> graph.await(new ScriptedWait(first, second, second), 0))
        .isInstanceOf(EngineException.Deadlock.class);
  }

  @Test
  void holderThatReleasedItsLockAndQueuedAgainClosesNoCycle() {
    second.currentWait = new ScriptedWait(second, first, first);
    assertThatThrownBy(() -> graph.await(new ScriptedWait(first, second, running), 0))
        .isInstanceOf(EngineException.LockWaitTimeout.class);
    assertThat(graph.deadlockCount()).isZero();
  }

  @Test
  void edgeBackToTheNewRequestIsCheckedToo() {
    second.currentWait = new ScriptedWait(second, first, running);
    assertThatThrownBy(() -> graph.await(new ScriptedWait(first, second, second), 0))
        .isInstanceOf(EngineException.LockWaitTimeout.class);
    assertThat(graph.deadlockCount()).isZero();
  }
}
