package io.polarj.pfs.volume.journal;

import io.polarj.pfs.device.DeviceIo;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * The file data that a batch carries, because it may not have been in place when the batch was
 * written (INV-JOURNAL-3). Only the newest batch's data matters, and it is not overwritten in place
 * until a newer batch exists.
 */
public record DataImages(List<DataImage> images) {
  public static final DataImages NONE = new DataImages(List.of());

  /** Writes all of the data in place. Called by a new owner of the volume. */
  public void place(DeviceIo io) throws IOException {
    for (DataImage image : images) {
      io.writeBytes(image.volumeOffset(), image.bytes());
    }
  }

  /** Whether file bytes that were read in place match these images. */
  public boolean agreeWith(long inode, long offset, MemorySegment read) {
    for (DataImage image : images) {
      Part part = Part.of(image, inode, offset, read);
      if (part != null && part.here().mismatch(part.there()) >= 0) {
        return false;
      }
    }
    return true;
  }

  /** Overlays these images on file bytes that were read before the data was in place. */
  public void copyTo(long inode, long offset, MemorySegment read) {
    for (DataImage image : images) {
      Part part = Part.of(image, inode, offset, read);
      if (part != null) {
        part.there().copyFrom(part.here());
      }
    }
  }

  /** The overlap of an image and a file range, as a slice of each. */
  private record Part(MemorySegment here, MemorySegment there) {
    /** Returns null if they do not overlap. */
    static Part of(DataImage image, long inode, long offset, MemorySegment piece) {
      long from = Math.max(offset, image.fileOffset());
      long to = Math.min(offset + piece.byteSize(), image.fileOffset() + image.bytes().length);
      if (image.inode() != inode || from >= to) {
        return null;
      }
      return new Part(
          MemorySegment.ofArray(image.bytes()).asSlice(from - image.fileOffset(), to - from),
          piece.asSlice(from - offset, to - from));
    }
  }
}
