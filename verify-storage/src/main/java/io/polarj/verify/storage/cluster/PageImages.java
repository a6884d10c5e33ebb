package io.polarj.verify.storage.cluster;

import io.polarj.verify.storage.history.Violation;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The pages that a volume's only writer has written. An image has one value per sector. Every write
 * gives the first sector a new value, which identifies the image as a database page's LSN does.
 */
final class PageImages {
  static final int SECTORS = 4;

  private final TreeMap<Long, long[]> byFirstValue = new TreeMap<>();
  private final TreeMap<Integer, long[]> stored = new TreeMap<>();

  /** The image that the volume is known to have at that sector, or null. */
  long[] stored(int firstSector) {
    return stored.get(firstSector);
  }

  /** Records the start of a write or discard, whose outcome may stay unknown. */
  void changing(int firstSector, long[] values) {
    stored.subMap(firstSector, firstSector + values.length).clear();
    byFirstValue.put(values[0], Arrays.copyOf(values, SECTORS));
  }

  void written(int firstSector, long[] image) {
    stored.put(firstSector, image);
  }

  /** Checks that a page which was read is not a mixture of images. */
  Optional<Violation> check(long[] read) {
    return Optional.ofNullable(byFirstValue.get(read[0]))
        .filter(image -> !Arrays.equals(image, read))
        .map(image ->
            new Violation(
                "S3", "page " + Arrays.toString(image) + " was read as " + Arrays.toString(read)));
  }
}
