package io.polarj.platform.shm;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Memory shared by two processes. One creates it and sends the other its {@link Name}. It exists
 * only while one of them has it mapped, so a killed process leaves nothing behind. It has no
 * directory entry: only its owner's processes and root can open it, through /proc. Its size is
 * sealed, so a faulty peer cannot truncate it.
 */
public final class SharedMemory implements AutoCloseable {
  private static final String PREFIX = "polarj-";

  /** Identifies the memory on this host while its creator has it open. */
  public record Name(long pid, int fd, long bytes) {}

  private final MemorySegment segment;
  private final Arena arena;
  private final boolean counted;
  private int fd;

  private SharedMemory(MemorySegment segment, Arena arena, boolean counted, int fd) {
    this.segment = segment;
    this.arena = arena;
    this.counted = counted;
    this.fd = fd;
  }

  /** Creates zeroed memory. {@code purpose} appears in /proc/PID/maps. */
  public static SharedMemory create(String purpose, long bytes) throws IOException {
    return create(purpose, bytes, false);
  }

  /** {@code counted}: as in {@link #open(Name, boolean)}. */
  static SharedMemory create(String purpose, long bytes, boolean counted) throws IOException {
    int fd = LinuxCalls.memoryFile(PREFIX + purpose, bytes);
    try {
      return map(Path.of("/proc/self/fd/" + fd), bytes, counted, fd);
    } catch (IOException e) {
      LinuxCalls.close(fd);
      throw e;
    }
  }

  /** Opens memory created by a process on this host, possibly this one. */
  public static SharedMemory open(Name name) throws IOException {
    return open(name, false);
  }

  /** If {@code counted}, the memory is unmapped when it becomes unreachable instead of on close. */
  static SharedMemory open(Name name, boolean counted) throws IOException {
    Path path = Path.of("/proc/" + name.pid() + "/fd/" + name.fd());
    String target = Files.readSymbolicLink(path).toString();
    if (!target.startsWith("/memfd:" + PREFIX)) {
      throw new IOException(path + " is " + target + ", which is not PolarJ shared memory");
    }
    return map(path, name.bytes(), counted, -1);
  }

  private static SharedMemory map(Path path, long bytes, boolean counted, int fd)
      throws IOException {
    Arena arena = counted ? Arena.ofAuto() : Arena.ofShared();
    try (FileChannel channel =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      if (channel.size() != bytes) {
        throw new IOException(path + " has " + channel.size() + " bytes, not " + bytes);
      }
      MemorySegment mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes, arena);
      return new SharedMemory(mapped, arena, counted, fd);
    } catch (IOException | RuntimeException e) {
      if (!counted) {
        arena.close();
      }
      throw e;
    }
  }

  public MemorySegment segment() {
    return segment;
  }

  /** Available only to the creator, until {@link #close}. */
  public Name name() {
    if (fd < 0) {
      throw new IllegalStateException("only the creator of shared memory can name it");
    }
    return new Name(ProcessHandle.current().pid(), fd, segment.byteSize());
  }

  /** Unmaps the memory in this process. Later accesses to the segment throw. */
  @Override
  public void close() {
    if (fd >= 0) {
      LinuxCalls.close(fd);
      fd = -1;
    }
    if (!counted && arena.scope().isAlive()) {
      arena.close();
    }
  }
}
