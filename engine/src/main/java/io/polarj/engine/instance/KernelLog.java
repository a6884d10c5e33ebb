package io.polarj.engine.instance;

import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.space.SpaceReserve;
import io.polarj.engine.trx.CommitLog;
import java.util.function.BooleanSupplier;

/** The primary's kernel, as transactions see it. */
record KernelLog(Kernel kernel) implements CommitLog {
  @Override
  public long durableLsn() {
    return kernel.durableLsn();
  }

  @Override
  public void awaitDurable(long lsn, BooleanSupplier cancelled) {
    kernel.waitDurable(lsn, cancelled);
  }

  @Override
  public void awaitSpace() {
    kernel.awaitSpace();
  }

  @Override
  public boolean outOfSpace() {
    return kernel.outOfSpace();
  }

  @Override
  public boolean closing() {
    return kernel.closing();
  }

  @Override
  public SpaceReserve reserve() {
    return kernel.reserve();
  }

  @Override
  public BackgroundThreads threads() {
    return kernel.threads();
  }
}
