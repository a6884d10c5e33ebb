package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.cold.DatabaseCopy;
import io.polarj.backup.cold.VolumeWalk;
import io.polarj.backup.cold.VolumeWalk.Volume;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** An operator copies, restores and deletes databases between the requests of a walk. */
@NullMarked
final class VolumeWalkTest {
  private static final int CURRENT = 0;

  /** A snapshot, or the current content of a volume. */
  private record Place(long volume, int snapshot) {}

  private static final class BusyStorage implements VolumeWalk.Storage {
    private final SplittableRandom random;
    private final Map<Place, DatabaseCopy> databases = new LinkedHashMap<>();
    private final Map<Long, Long> epochs = new HashMap<>();
    private int nextNumber = 3;

    BusyStorage(long seed) {
      random = new SplittableRandom(seed);
      long first = nextNumber++;
      for (int snapshot : List.of(CURRENT, 1, 2)) {
        databases.put(
            new Place(first, snapshot), new DatabaseCopy("a copy", Timelines.initial(1), snapshot));
      }
    }

    private void meanwhile() {
      while (nextNumber < 30 && !databases.isEmpty() && random.nextInt(4) != 0) {
        Place place = new ArrayList<>(databases.keySet()).get(random.nextInt(databases.size()));
        DatabaseCopy database = databases.get(place);
        long volume = place.volume;
        if (place.snapshot == CURRENT) {
          if (random.nextInt(3) == 0) {
            databases.keySet().removeIf(other -> other.volume == volume);
          } else {
            databases.put(new Place(volume, nextNumber++), database);
          }
        } else if (random.nextInt(3) == 0) {
          databases.remove(place);
        } else {
          long target = random.nextBoolean() ? volume : nextNumber++;
          databases.put(new Place(target, CURRENT), database);
          epochs.merge(target, 1L, Long::sum);
        }
      }
    }

    @Override
    public List<Volume> volumes() {
      meanwhile();
      return databases.keySet().stream()
          .map(Place::volume)
          .distinct()
          .map(id -> new Volume(id, epochs.getOrDefault(id, 0L), "a volume"))
          .toList();
    }

    @Override
    public List<Integer> snapshots(Volume volume) {
      meanwhile();
      return databases.keySet().stream()
          .filter(place -> place.volume == volume.id() && place.snapshot != CURRENT)
          .map(Place::snapshot)
          .toList();
    }

    @Override
    public Optional<DatabaseCopy> inSnapshot(Volume volume, int snapshot) {
      meanwhile();
      return Optional.ofNullable(databases.get(new Place(volume.id(), snapshot)));
    }

    @Override
    public Optional<DatabaseCopy> inVolume(Volume volume) {
      return inSnapshot(volume, CURRENT);
    }
  }

  @Test
  void everyDatabaseThatOutlivesTheWalkIsFound() throws IOException {
    for (long seed = 1; seed <= 20_000; seed++) {
      BusyStorage storage = new BusyStorage(seed);
      List<DatabaseCopy> found = VolumeWalk.copies(storage);
      assertThat(found.containsAll(storage.databases.values())).as("seed %d", seed).isTrue();
    }
  }
}
