package io.polarj.engine.temporary;

import io.polarj.engine.error.EngineException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The heap that the temporary tables of all sessions share. Sizes are estimates. Thread-safe. */
public record TemporaryMemory(AtomicLong usedBytes, LongSupplier limitBytes) {
  void reserve(long bytes) {
    long limit = limitBytes.getAsLong();
    if (usedBytes.addAndGet(bytes) > limit) {
      release(bytes);
      throw new EngineException.NoSpace(
          "temporary tables have reached their limit of "
              + limit
              + " bytes; drop some or raise polarj_temporary_table_memory",
          null);
    }
  }

  void release(long bytes) {
    usedBytes.addAndGet(-bytes);
  }
}
