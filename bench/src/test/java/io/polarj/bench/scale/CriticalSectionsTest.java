package io.polarj.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.StackWalker.StackFrame;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class CriticalSectionsTest {
  private final CriticalSections sections = new CriticalSections();
  private final ReentrantLock lock = new ReentrantLock();
  private final Object[] stripes = {new Object()};

  private boolean callerIsLocked() {
    StackFrame caller =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames -> frames.skip(1).findFirst().orElseThrow());
    return sections.contains(
        caller.getClassName(),
        caller.getMethodName(),
        caller.getDescriptor(),
        caller.getByteCodeIndex());
  }

  @Test
  synchronized void findsASynchronizedMethod() {
    assertThat(callerIsLocked()).isTrue();
  }

  @Test
  void findsOnlyTheBlocksUnderALockOfTheObject() {
    assertThat(callerIsLocked()).isFalse();
    synchronized (this) {
      assertThat(callerIsLocked()).isTrue();
    }
    synchronized (stripes) {
      assertThat(callerIsLocked()).isTrue();
    }
    synchronized (stripes[0]) {
      assertThat(callerIsLocked()).isFalse();
    }
    lock.lock();
    try {
      assertThat(callerIsLocked()).isTrue();
    } finally {
      lock.unlock();
    }
    assertThat(callerIsLocked()).isFalse();
  }
}
