package io.polarj.backup.cold;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the databases in all volumes and snapshots of a cluster. It reads their content, so it does
 * not depend on how a volume was created or named.
 *
 * <p>Operators can copy a database and delete the original during the walk. A new snapshot only
 * repeats its volume's content, and a clone or a restore yields a new {@link Volume}. The walk has
 * therefore found every database when a listing shows no new one.
 */
@NullMarked
public final class VolumeWalk {
  /** An ID is never reused, and a restore raises the epoch. */
  public record Volume(long id, long epoch, String name) {}

  /** Each method throws if the answer is unknown. Deleted volumes and snapshots are empty. */
  public interface Storage {
    List<Volume> volumes() throws IOException;

    List<Integer> snapshots(Volume volume) throws IOException;

    Optional<DatabaseCopy> inSnapshot(Volume volume, int snapshot) throws IOException;

    Optional<DatabaseCopy> inVolume(Volume volume) throws IOException;
  }

  private VolumeWalk() {}

  public static List<DatabaseCopy> copies(Storage storage) throws IOException {
    List<DatabaseCopy> copies = new ArrayList<>();
    Set<Volume> visited = new HashSet<>();
    int before;
    do {
      before = visited.size();
      for (Volume volume : storage.volumes()) {
        if (visited.add(volume)) {
          for (int snapshot : storage.snapshots(volume)) {
            storage.inSnapshot(volume, snapshot).ifPresent(copies::add);
          }
          storage.inVolume(volume).ifPresent(copies::add);
        }
      }
    } while (visited.size() > before);
    return copies;
  }
}
