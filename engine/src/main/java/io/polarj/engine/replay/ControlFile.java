package io.polarj.engine.replay;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.Hashes;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.Set;

/**
 * A small record in a file of 4 KiB blocks: u32 crc32c of the rest, u32 version, u32 length,
 * content. An update of a single block overwrites it, which is atomic and works on a full volume. A
 * longer file is replaced.
 */
public record ControlFile(String path, int version) {
  private static final int BYTES = 4096;
  private static final int HEADER = 12;

  /** The content, or empty if the file does not exist. */
  public Optional<MessageReader> read(FileSystem fileSystem) throws IOException {
    if (!fileSystem.exists(path)) {
      return Optional.empty();
    }
    try (PolarFile file = fileSystem.open(path, Set.of(OpenMode.READ));
        Arena arena = Arena.ofConfined()) {
      MemorySegment block = blocks(arena, file.size());
      if (file.read(0, block) != block.byteSize() || block.get(PageBytes.INT, 0) != crc(block)) {
        throw new EngineException.Corruption(path + " has a wrong checksum");
      }
      int found = block.get(PageBytes.INT, 4);
      if (found != version) {
        throw new EngineException.Corruption(
            "%s has format %d, but this version of PolarJ reads format %d"
                .formatted(path, found, version));
      }
      return Optional.of(
          new MessageReader(
              block.asSlice(HEADER, block.get(PageBytes.INT, 8)).toArray(PageBytes.BYTE)));
    }
  }

  /** Durable on return. */
  public void write(FileSystem fileSystem, MessageWriter content) throws IOException {
    int bytes = HEADER + content.length();
    boolean inPlace =
        bytes <= BYTES && fileSystem.exists(path) && fileSystem.stat(path).size() <= BYTES;
    String target = inPlace ? path : path + ".new";
    if (!inPlace) {
      BaseCopy.removeIfPresent(fileSystem, target);
    }
    try (PolarFile file = fileSystem.open(target, Set.of(OpenMode.WRITE, OpenMode.CREATE));
        Arena arena = Arena.ofConfined()) {
      MemorySegment block = blocks(arena, bytes);
      block.set(PageBytes.INT, 4, version);
      block.set(PageBytes.INT, 8, content.length());
      MemorySegment.copy(content.array(), 0, block, PageBytes.BYTE, HEADER, content.length());
      block.set(PageBytes.INT, 0, crc(block));
      file.write(0, block);
      file.sync();
    }
    if (!inPlace) {
      fileSystem.rename(target, path);
    }
  }

  private static MemorySegment blocks(Arena arena, long bytes) {
    return arena.allocate(Math.max(1, Math.ceilDiv(bytes, BYTES)) * BYTES, BYTES);
  }

  private static int crc(MemorySegment block) {
    return Hashes.crc32c(block.asSlice(4).asByteBuffer());
  }
}
