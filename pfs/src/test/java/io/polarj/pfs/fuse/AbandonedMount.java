package io.polarj.pfs.fuse;

import io.polarj.platform.fuse.FuseDevice;
import java.io.IOException;
import java.nio.file.Path;

/** Mounts on the given directory and exits without unmounting. */
final class AbandonedMount {
  private AbandonedMount() {}

  public static void main(String[] arguments) throws IOException {
    FuseDevice.mount(Path.of(arguments[0]), "abandoned", false);
    Runtime.getRuntime().halt(0);
  }
}
