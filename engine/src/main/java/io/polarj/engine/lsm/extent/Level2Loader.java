package io.polarj.engine.lsm.extent;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.IndexLoader;
import io.polarj.engine.error.EngineException;
import java.util.List;
import java.util.function.Consumer;

/** Loads an index build's sorted records into L2, one extent at a time. Not thread-safe. */
public final class Level2Loader implements IndexLoader {
  private final ExtentWriter writer;
  private final Consumer<List<Extent>> commit;

  public Level2Loader(ExtentWriter writer, Consumer<List<Extent>> commit) {
    this.writer = writer;
    this.commit = commit;
  }

  @Override
  public void append(byte[] key, byte[] value) {
    BTree.checkKey(key);
    BTree.checkValue(value);
    write(() -> writer.add(key, value));
  }

  @Override
  public void flush() {
    write(writer::cut);
  }

  private void write(Runnable step) {
    try {
      step.run();
    } catch (ExtentStore.Cancelled e) {
      throw new EngineException.NotServing("the engine is stopping");
    }
    if (writer.hasExtents()) {
      writer.discardingOnFailure(() -> writer.commit(commit));
    }
  }
}
