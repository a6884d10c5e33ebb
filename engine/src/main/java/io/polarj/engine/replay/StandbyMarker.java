package io.polarj.engine.replay;

import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.util.Optional;

/**
 * The file that makes a volume a standby's. No primary opens the volume while it exists.
 *
 * @param source {@code host:port} of the source's SQL listener
 * @param consistent false until a base copy, and the redo written during it, have arrived
 * @param copyEpoch the epoch of the latest attempt at a base copy, or 0
 */
public record StandbyMarker(String source, boolean consistent, long copyEpoch) {
  private static final ControlFile FILE = new ControlFile("/standby", 1);

  public static Optional<StandbyMarker> read(FileSystem fileSystem) throws IOException {
    return FILE.read(fileSystem)
        .map(in -> new StandbyMarker(in.getString(), in.getBoolean(), in.getLong()));
  }

  public static boolean exists(FileSystem fileSystem) throws IOException {
    return fileSystem.exists(FILE.path());
  }

  public void write(FileSystem fileSystem) throws IOException {
    FILE.write(
        fileSystem,
        new MessageWriter().putString(source).putBoolean(consistent).putLong(copyEpoch));
  }

  /** The commit point of a promotion. */
  public static void remove(FileSystem fileSystem) throws IOException {
    fileSystem.unlink(FILE.path());
  }
}
