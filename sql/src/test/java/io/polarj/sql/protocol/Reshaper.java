package io.polarj.sql.protocol;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.instance.PrimaryEngine;

/** Keeps flushing and compacting the LSM trees of an engine, so that small tables have levels. */
final class Reshaper implements AutoCloseable {
  private static final long PAUSE_NANOS = 20_000_000;
  private static final int FLUSHES_PER_COMPACTION = 7;

  private final BackgroundThread thread;
  private int rounds;

  Reshaper(PrimaryEngine engine) {
    thread =
        engine
            .kernel()
            .threads()
            .essential(
                "reshaper",
                () -> {
                  if (++rounds % FLUSHES_PER_COMPACTION == 0) {
                    engine.diagnostics().compactLsmTrees();
                  } else {
                    engine.diagnostics().flushMemtables();
                  }
                  return PAUSE_NANOS;
                });
    thread.start();
  }

  @Override
  public void close() {
    thread.close();
  }
}
