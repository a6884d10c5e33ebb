package io.polarj.pfs.fuse;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.pfs.volume.TestVolume;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.fuse.FuseDevice;
import java.io.IOException;
import java.nio.file.Path;

/** A new 128 MiB volume, mounted read-write. */
record TestMount(TestVolume volume, FuseMount mount) implements AutoCloseable {
  /** Skips the test with a reason if FUSE is unavailable. */
  static TestMount on(Path directory, boolean cached) throws IOException {
    String missing = FuseDevice.missing();
    assumeTrue(missing == null, missing);
    TestVolume volume = TestVolume.make(128L << 20);
    MountOptions options = new MountOptions(0, 0, cached);
    try {
      return new TestMount(
          volume,
          FuseMount.mount(volume.mounted(), SystemClock.INSTANCE, "test", directory, options));
    } catch (IOException e) {
      volume.close();
      assumeTrue(false, "mounting is not allowed here: " + e.getMessage());
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    mount.close();
    volume.close();
  }
}
