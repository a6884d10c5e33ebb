package io.polarj.engine.mtr;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.concurrent.locks.StampedLock;
import org.junit.jupiter.api.Test;

class TreeLatchesTest {
  @Test
  void aLatchLastsAsLongAsItIsReferenced() {
    TreeLatches latches = new TreeLatches();
    StampedLock held = latches.of(1);
    WeakReference<StampedLock> unused = new WeakReference<>(latches.of(2));
    System.gc();
    assertThat(unused.get()).isNull();
    assertThat(latches.of(2)).isNotNull().isSameAs(latches.of(2));
    assertThat(latches.of(1)).isSameAs(held).isNotSameAs(latches.leafStructureOf(1));
  }
}
