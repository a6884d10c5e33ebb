package io.polarj.pfs.volume.fsck;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.volume.format.Anchor;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.MetadataObject.SlotArea;
import io.polarj.pfs.volume.format.SlotIndex;
import io.polarj.pfs.volume.format.SlotKey;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Compares the {@link SlotIndex} with the objects. Every repair drops the index. */
@NullMarked
final class IndexCheck {
  private IndexCheck() {}

  static void run(DeviceIo io, RawVolume raw, Findings findings) throws IOException {
    if (raw.hasBothAnchors() && !raw.anchor().index().areas().isEmpty()) {
      firstFault(io, raw)
          .ifPresent(fault ->
              findings.repairable("the slot index " + fault + ": the next writer rebuilds it"));
    }
  }

  private static Optional<String> firstFault(DeviceIo io, RawVolume raw) throws IOException {
    Anchor anchor = raw.anchor();
    long[] keys = anchor.index().read(io, raw.superBlock()).orElse(null);
    if (keys == null) {
      return Optional.of("is damaged");
    }
    for (int number = 0; number < raw.objects().length; number++) {
      MetadataObject object =
          Objects.requireNonNullElse(raw.objects()[number], MetadataObject.FREE);
      boolean unchanged = !raw.isJournaled(number) && !raw.damaged().get(number);
      if (unchanged && number < keys.length && keys[number] != SlotKey.of(object)) {
        return Optional.of("has a wrong key for object " + number);
      }
      for (Extent extent : object.extents()) {
        if (anchor.index().areas().stream().anyMatch(area -> overlap(area, extent))) {
          return Optional.of("shares blocks with object " + number);
        }
        if (unchanged && extent.count() > anchor.blocksEnd() - extent.volumeBlock()) {
          return Optional.of("marks the blocks of object " + number + " as free");
        }
      }
    }
    return Optional.empty();
  }

  private static boolean overlap(SlotArea area, Extent extent) {
    return extent.volumeBlock() - area.firstBlock() < area.blocks()
        && area.firstBlock() - extent.volumeBlock() < extent.count();
  }
}
