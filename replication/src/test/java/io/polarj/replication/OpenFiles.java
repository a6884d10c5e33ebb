package io.polarj.replication;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Lists the files that this process has open. */
@NullMarked
public final class OpenFiles {
  private OpenFiles() {}

  public static List<Path> below(Path directory) throws IOException {
    List<Path> open = new ArrayList<>();
    for (File descriptor : Objects.requireNonNull(new File("/proc/self/fd").listFiles())) {
      // Unlike toRealPath, this accepts a descriptor that was closed meanwhile.
      open.add(descriptor.getCanonicalFile().toPath());
    }
    Path real = directory.toRealPath();
    return open.stream().filter(file -> file.startsWith(real)).toList();
  }
}
