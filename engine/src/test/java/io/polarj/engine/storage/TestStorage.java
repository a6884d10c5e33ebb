package io.polarj.engine.storage;

import io.polarj.engine.fault.FaultyFileSystem;
import java.util.Random;

/** The storage of one database in either mode, which can fail as a whole. */
public interface TestStorage extends AutoCloseable {
  /** The modes, for parameterized tests. */
  enum Mode {
    VOLUME,
    LOG;

    public TestStorage create() {
      return this == VOLUME ? new VolumeOnly() : new LogCluster();
    }
  }

  FaultyFileSystem volume();

  DatabaseStorage writer();

  /** The storage as a replica sees it. */
  DatabaseStorage reader();

  /** Makes the writer lose its storage at about the n-th write from now. */
  void failAfter(int writes);

  /**
   * Restores the storage after a power failure. The writer and the readers must be obtained again.
   */
  void restart(Random random);

  @Override
  void close();

  /** A database whose redo and pages are on its volume. */
  final class VolumeOnly implements TestStorage {
    private FaultyFileSystem volume = new FaultyFileSystem();

    @Override
    public FaultyFileSystem volume() {
      return volume;
    }

    @Override
    public DatabaseStorage writer() {
      return DatabaseStorage.onVolume(volume);
    }

    @Override
    public DatabaseStorage reader() {
      return DatabaseStorage.onVolume(volume.readOnlyMount());
    }

    @Override
    public void failAfter(int writes) {
      volume.failAt(volume.changes() + writes);
    }

    @Override
    public void restart(Random random) {
      volume = volume.afterPowerLoss(random);
    }

    @Override
    public void close() {
      volume.close();
    }
  }
}
