package io.polarj.pfs.fuse;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.file.SpaceStat;
import io.polarj.pfs.volume.Inodes;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Executes FUSE requests on the mounted volume. Thread-safe. The kernel serializes changes to one
 * directory and conflicting writes to one file.
 *
 * <p>The FUSE node ID is the inode ID, so a node stays the same file across renames. A deleted node
 * returns ESTALE, which makes the kernel look up the name again. So does a node looked up before a
 * snapshot restore, because its ID may now belong to another file.
 */
final class Operations {
  static final int MAX_TRANSFER_BYTES = 1 << 20;
  private static final int KERNEL_MINOR = 31;
  private static final int INIT_OUT_BYTES = 64;
  private static final int ATTR_OUT_BYTES = 104;
  private static final int BLOCK = 4096;
  private static final int NAME_MAX = 255;

  private static final int ASYNC_READ = 1;
  private static final int ATOMIC_O_TRUNC = 1 << 3;
  private static final int BIG_WRITES = 1 << 5;
  private static final int WRITEBACK_CACHE = 1 << 16;
  private static final int PARALLEL_DIROPS = 1 << 18;
  private static final int MAX_PAGES = 1 << 22;

  /**
   * We clear the setuid and setgid bits on write, truncate and chown when the kernel asks. Without
   * this flag the kernel queries file capabilities before every write to the page cache.
   */
  private static final int HANDLE_KILLPRIV = 1 << 28;

  private static final int INIT_EXT = 1 << 30;
  private static final int DIRECT_IO_ALLOW_MMAP = 1 << 4;
  private static final int DIRECT_IO = 1;
  private static final int KEEP_CACHE = 1 << 1;
  private static final int PARALLEL_DIRECT_WRITES = 1 << 6;

  /** WRITE flag: the caller is not allowed to preserve the setuid bit. */
  private static final int KILL_SUIDGID = 1 << 2;

  /** The same flag for OPEN with truncation. */
  private static final int OPEN_KILL_SUIDGID = 1;

  private static final int O_ACCESS = 3;
  private static final int O_EXCL = 0200;
  private static final int O_TRUNC = 01000;
  private static final int O_DIRECT =
      System.getProperty("os.arch").equals("aarch64") ? 0200000 : 040000;
  private static final int S_IFMT = 0170000;
  private static final int S_IFREG = 0100000;
  private static final int S_IFDIR = 0040000;
  private static final int S_IFSOCK = 0140000;
  private static final int S_IFIFO = 0010000;
  private static final int SET_MODE = 1;
  private static final int SET_OWNER = 2;
  private static final int SET_GROUP = 4;
  private static final int SET_SIZE = 8;
  private static final int SET_MTIME = 32;
  private static final int SET_HANDLE = 64;
  private static final int KEEP_SIZE = 1;
  private static final int PUNCH_HOLE = 2;
  private static final int SET_MTIME_NOW = 256;
  private static final int SET_CTIME = 1024;
  private static final int SET_KILL_SUIDGID = 2048;
  private static final int RENAME_NOREPLACE = 1;

  static final int ROOT_NODE = 1;
  private static final int GETATTR_FH = 1;

  private final PfsVolume volume;
  private final Inodes files;
  private final Clock clock;

  /** Whether the kernel caches pages, sizes and times and writes them back later. */
  private final boolean cached;

  /**
   * The kernel's references to an inode.
   *
   * @param times the lookup count
   * @param restores the volume's restore count at the last lookup
   */
  private record Known(long times, int restores) {
    Known and(Known more) {
      return new Known(times + more.times, more.restores);
    }
  }

  private final Map<Long, Known> known = new ConcurrentHashMap<>();

  private record Handle(long inode, PolarFile file) {}

  private final Map<Long, Handle> open = new ConcurrentHashMap<>();
  private final Map<Long, List<FileStat>> directories = new ConcurrentHashMap<>();
  private final AtomicLong lastHandle = new AtomicLong();

  Operations(PfsVolume volume, Clock clock, boolean cached) {
    this.volume = volume;
    this.cached = cached;
    this.files = volume.inodes();
    this.clock = clock;
  }

  /** Executes a request. Returns an errno, or 0 with the reply body in {@code out}. */
  int run(Request in, Reply out) throws IOException {
    // Only the writer may let the kernel cache metadata, because a reader's view changes underneath
    // it. Check first: a lookup during promotion may still see the reader's view.
    out.validSeconds(volume.readOnly() ? 0 : 1);
    long inode = inode(in.node());
    switch (in.opcode()) {
      case 1 -> {
        int restores = files.restores(); // may increase if the lookup reloads the volume
        FileStat found = files.lookup(inode, in.nextName());
        checkNotStale(inode);
        entry(found, restores, out);
      }
      case 3 -> attributes(inode, in, out);
      case 4 -> change(in, out);
      case 5 -> {
        try (PolarFile link = openNode(inode, Set.of(OpenMode.READ))) {
          int bytes = link.read(0, out.buffer(BLOCK));
          if (bytes == BLOCK) {
            throw new PfsException(
                Errno.ENAMETOOLONG,
                "the kernel requires a link target shorter than " + BLOCK + " bytes");
          }
          out.filled(bytes);
        }
      }
      case 6 -> {
        String name = in.nextName();
        byte[] target = in.nextString();
        files.symlink(inode, name, target, Access.ofLink(in.user(), in.group()));
        entry(files.lookup(inode, name), out);
      }
      case 13 -> {
        long existing = in.nextLong();
        String name = in.nextName();
        files.link(existing, inode, name);
        entry(files.lookup(inode, name), out);
      }
      case 8 -> {
        return makeNode(in, out);
      }
      case 9 -> makeDirectory(in, out);
      case 10 -> files.unlink(inode, in.nextName());
      case 11 -> files.rmdir(inode, in.nextName());
      case 12 -> {
        return rename(in, false);
      }
      case 45 -> {
        return rename(in, true);
      }
      case 14 -> open(in, out);
      case 15 -> read(in, out);
      case 16 -> write(in, out);
      case 17 -> space(out);
      case 18 -> release(in.nextLong());
      case 20 -> handle(in.nextLong()).sync();
      case RootAttributes.SET, RootAttributes.GET -> {
        // The kernel queries file xattrs before each truncation. ENOSYS would stop that, but would
        // also disable the root directory's attributes.
        return ErrorNumbers.EOPNOTSUPP;
      }
      case 25, 30, 34 -> out.clear(); // FLUSH, FSYNCDIR, ACCESS: nothing is buffered
      case 26 -> init(in, out);
      case 27 -> {
        files.stat(inode);
        checkNotStale(inode);
        long handle = lastHandle.incrementAndGet();
        directories.put(handle, List.of()); // filled by the first READDIR
        out.putLong(handle).putInt(0).putInt(0);
      }
      case 28 -> list(in, out);
      case 29 -> directories.remove(in.nextLong());
      case 35 -> create(in, out);
      case 39 -> {
        return ErrorNumbers.ENOTTY; // IOCTL
      }
      case 43 -> {
        return allocate(in);
      }
      default -> {
        return ErrorNumbers.ENOSYS;
      }
    }
    return 0;
  }

  /** Handles FORGET and BATCH_FORGET, which have no reply. */
  void forget(Request in, boolean many) throws IOException {
    Map<Long, Long> times = new HashMap<>();
    if (many) {
      int count = in.nextInt();
      in.skip(4);
      for (int i = 0; i < count; i++) {
        times.merge(inode(in.nextLong()), in.nextLong(), Long::sum);
      }
    } else {
      times.put(inode(in.node()), in.nextLong());
    }
    times.forEach((inode, less) ->
        known.computeIfPresent(
            inode,
            (same, before) ->
                before.times > less ? new Known(before.times - less, before.restores) : null));
    files.forget(times);
  }

  private void init(Request in, Reply out) throws PfsException {
    int major = in.nextInt();
    int minor = in.nextInt();
    if (major != 7 || minor < KERNEL_MINOR) {
      throw new PfsException(
          Errno.ENOTSUP,
          "the kernel supports FUSE " + major + "." + minor + "; 7.31 or later is required");
    }
    int readAhead = in.nextInt();
    int offered = in.nextInt();
    int wanted = ASYNC_READ | ATOMIC_O_TRUNC | BIG_WRITES | PARALLEL_DIROPS | MAX_PAGES | INIT_EXT;
    int forCache = WRITEBACK_CACHE | HANDLE_KILLPRIV;
    int flags = offered & (cached ? wanted | forCache : wanted);
    boolean extended = (flags & INIT_EXT) != 0;
    int more = extended ? in.nextInt() & DIRECT_IO_ALLOW_MMAP : 0;
    out.putInt(7).putInt(Math.min(minor, 40)).putInt(readAhead).putInt(flags);
    out.putInt(64 | 48 << 16).putInt(MAX_TRANSFER_BYTES).putInt(1_000_000);
    out.putInt(MAX_TRANSFER_BYTES / BLOCK).putInt(more);
    while (out.length() < INIT_OUT_BYTES) {
      out.putInt(0);
    }
  }

  // --- names and attributes

  private static long inode(long node) {
    return node == ROOT_NODE ? Inodes.ROOT : node;
  }

  /** Replies with an entry and increments the inode's lookup count. */
  private void entry(FileStat stat, Reply out) {
    entry(stat, files.restores(), out);
  }

  private void entry(FileStat stat, int restores, Reply out) {
    known.merge(stat.inode(), new Known(1, restores), Known::and);
    out.putEntry(stat.inode(), restores, stat);
  }

  /**
   * Fails with ESTALE if the volume was restored since the inode was looked up, because its ID may
   * have been reused. Call after every access by inode ID.
   */
  private void checkNotStale(long inode) throws PfsException {
    Known learned = known.get(inode);
    if (learned != null && learned.restores != files.restores()) {
      throw new PfsException(
          Errno.ESTALE,
          "inode " + inode + " was looked up before the volume was restored to a snapshot");
    }
  }

  private PolarFile openNode(long inode, Set<OpenMode> modes) throws IOException {
    PolarFile file = files.open(inode, modes);
    try {
      checkNotStale(inode);
      return file;
    } catch (PfsException e) {
      try (file) {
        throw e;
      }
    }
  }

  private void attributes(long inode, Request in, Reply out) throws IOException {
    boolean hasHandle = (in.nextInt() & GETATTR_FH) != 0;
    in.skip(4);
    if (hasHandle) {
      attributes(handle(in.nextLong()).stat(), out);
      return;
    }
    FileStat stat = stat(inode);
    checkNotStale(inode);
    attributes(stat, out);
  }

  /**
   * The kernel does not pass the handle for fstat. On a read-only mount, a deleted file remains
   * accessible through an open handle slightly longer than by ID.
   */
  private FileStat stat(long inode) throws IOException {
    try {
      return files.stat(inode);
    } catch (PfsException e) {
      for (Handle handle : open.values()) {
        if (handle.inode == inode) {
          return handle.file.stat();
        }
      }
      throw e;
    }
  }

  private void attributes(FileStat stat, Reply out) {
    out.putValidity().putInt(0).putInt(0);
    out.putAttributes(stat);
  }

  private void change(Request in, Reply out) throws IOException {
    int valid = in.nextInt();
    in.skip(4);
    long handle = in.nextLong();
    long size = in.nextLong();
    in.skip(16);
    long seconds = in.nextLong();
    in.skip(12);
    int nanos = in.nextInt();
    in.skip(4);
    int mode = in.nextInt();
    in.skip(4);
    int owner = in.nextInt();
    int group = in.nextInt();
    long inode = inode(in.node());
    if ((valid & ~SET_HANDLE) == (SET_MTIME | SET_CTIME)) {
      written(inode, seconds * 1000 + nanos / 1_000_000, out);
      return;
    }
    if ((valid & SET_SIZE) != 0) {
      truncate(inode, (valid & SET_HANDLE) != 0 ? handle(handle) : null, size);
    }
    if ((valid & SET_MTIME) != 0) {
      boolean now = (valid & SET_MTIME_NOW) != 0;
      files.setModified(inode, now ? clock.wallMillis() : seconds * 1000 + nanos / 1_000_000);
    }
    if ((valid & (SET_MODE | SET_OWNER | SET_GROUP)) != 0) {
      Access before = out.accessOf(files.stat(inode));
      files.setAccess(
          inode,
          new Access(
              (valid & SET_MODE) != 0 ? (before.mode() & S_IFMT) | (mode & ~S_IFMT) : before.mode(),
              (valid & SET_OWNER) != 0 ? owner : before.owner(),
              (valid & SET_GROUP) != 0 ? group : before.group()));
    }
    if ((valid & SET_KILL_SUIDGID) != 0) {
      clearSetId(files.stat(inode));
    }
    attributes(files.stat(inode), out);
  }

  /**
   * Records the modification time that the kernel reports for cached writes. The kernel also does
   * this for deleted files and treats an error as a failure of the whole mount.
   */
  private void written(long inode, long atMillis, Reply out) throws IOException {
    try {
      files.written(inode, atMillis);
      attributes(files.stat(inode), out);
    } catch (PfsException e) {
      if (e.errno() != Errno.ESTALE) {
        throw e;
      }
      while (out.length() < ATTR_OUT_BYTES) {
        out.putInt(0); // the kernel ignores these attributes
      }
    }
  }

  private void truncate(long inode, PolarFile handle, long size) throws IOException {
    if (handle != null) {
      handle.truncate(size);
      return;
    }
    try (PolarFile file = files.open(inode, Set.of(OpenMode.READ, OpenMode.WRITE))) {
      file.truncate(size);
    }
  }

  private void makeDirectory(Request in, Reply out) throws IOException {
    int mode = in.nextInt();
    in.skip(4);
    String name = in.nextName();
    long directory = inode(in.node());
    files.mkdir(directory, name, new Access(S_IFDIR | (mode & ~S_IFMT), in.user(), in.group()));
    entry(files.lookup(directory, name), out);
  }

  private int makeNode(Request in, Reply out) throws IOException {
    int mode = in.nextInt();
    in.skip(12);
    String name = in.nextName();
    int type = mode & S_IFMT;
    if (type != S_IFREG && type != S_IFSOCK && type != S_IFIFO) {
      return ErrorNumbers.EPERM; // devices
    }
    Set<OpenMode> modes =
        Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE, OpenMode.EXCLUSIVE);
    Access access = new Access(mode, in.user(), in.group());
    try (PolarFile file = files.open(inode(in.node()), name, modes, access)) {
      entry(files.know(file.stat().inode()), out);
    }
    return 0;
  }

  private int rename(Request in, boolean withFlags) throws IOException {
    long to = inode(in.nextLong());
    int flags = withFlags ? in.nextInt() : 0;
    in.skip(withFlags ? 4 : 0);
    String oldName = in.nextName();
    String newName = in.nextName();
    if (flags > RENAME_NOREPLACE) {
      return ErrorNumbers.EINVAL; // RENAME_EXCHANGE, RENAME_WHITEOUT
    }
    files.rename(inode(in.node()), oldName, to, newName, flags != RENAME_NOREPLACE);
    return 0;
  }

  private void list(Request in, Reply out) throws IOException {
    long handle = in.nextLong();
    long offset = in.nextLong();
    int limit = in.nextInt();
    if (offset == 0) { // also after rewinddir(3), which must show new entries
      long inode = inode(in.node());
      List<FileStat> now = files.readdir(inode);
      checkNotStale(inode);
      directories.replace(handle, now);
    }
    List<FileStat> entries = directories.get(handle);
    if (entries == null) {
      throw new PfsException(Errno.EBADF, "directory handle " + handle);
    }
    for (long i = offset; i < entries.size() + 2L; i++) {
      FileStat entry = i < 2 ? null : entries.get((int) i - 2);
      String name = entry != null ? entry.name() : i == 0 ? "." : "..";
      long inode = entry == null ? in.node() : entry.inode();
      int mode = entry == null ? S_IFDIR : out.accessOf(entry).mode();
      if (!out.putDirectoryEntry(inode, i + 1, mode, name, limit)) {
        return;
      }
    }
  }

  private void space(Reply out) throws IOException {
    SpaceStat space = volume.space();
    long free = space.freeBytes() / BLOCK;
    out.putLong(space.totalBytes() / BLOCK).putLong(free).putLong(free);
    long freeInodes = files.free();
    out.putLong(space.files() + freeInodes)
        .putLong(freeInodes)
        .putInt(BLOCK)
        .putInt(NAME_MAX)
        .putInt(BLOCK);
    for (int i = 0; i < 7; i++) {
      out.putInt(0);
    }
  }

  // --- open files

  private PolarFile handle(long number) throws PfsException {
    Handle handle = open.get(number);
    if (handle == null) {
      throw new PfsException(Errno.EBADF, "file handle " + number);
    }
    return handle.file;
  }

  private static Set<OpenMode> modes(int flags) {
    EnumSet<OpenMode> modes = EnumSet.of(OpenMode.READ);
    if ((flags & O_ACCESS) != 0) {
      modes.add(OpenMode.WRITE);
    }
    if ((flags & O_TRUNC) != 0) {
      modes.add(OpenMode.TRUNCATE);
      modes.add(OpenMode.WRITE);
    }
    return modes;
  }

  private void opened(long inode, PolarFile file, int flags, Reply out) {
    long number = lastHandle.incrementAndGet();
    open.put(number, new Handle(inode, file));
    boolean keeps = cached && (flags & O_DIRECT) == 0;
    out.putLong(number).putInt(keeps ? KEEP_CACHE : DIRECT_IO | PARALLEL_DIRECT_WRITES).putInt(0);
  }

  private void open(Request in, Reply out) throws IOException {
    int flags = in.nextInt();
    boolean clearsSetId = (in.nextInt() & OPEN_KILL_SUIDGID) != 0;
    long inode = inode(in.node());
    opened(inode, openNode(inode, modes(flags)), flags, out);
    if (clearsSetId) {
      clearSetId(files.stat(inode));
    }
  }

  private void create(Request in, Reply out) throws IOException {
    int flags = in.nextInt();
    int mode = in.nextInt();
    in.skip(8);
    String name = in.nextName();
    Set<OpenMode> modes = modes(flags);
    modes.add(OpenMode.CREATE);
    if ((flags & O_EXCL) != 0) {
      modes.add(OpenMode.EXCLUSIVE);
    }
    Access access = new Access(S_IFREG | (mode & ~S_IFMT), in.user(), in.group());
    PolarFile file = files.open(inode(in.node()), name, modes, access);
    long inode = file.stat().inode();
    entry(files.know(inode), out);
    opened(inode, file, flags, out);
  }

  private void read(Request in, Reply out) throws IOException {
    PolarFile handle = handle(in.nextLong());
    long offset = in.nextLong();
    int bytes = in.nextInt();
    int read = handle.read(offset, out.buffer(bytes));
    out.filled(read);
    out.transferred(read);
  }

  private void write(Request in, Reply out) throws IOException {
    PolarFile handle = handle(in.nextLong());
    long offset = in.nextLong();
    int bytes = in.nextInt();
    boolean clearsSetId = (in.nextInt() & KILL_SUIDGID) != 0;
    in.skip(16);
    if (clearsSetId) {
      clearSetId(handle.stat());
    }
    handle.write(offset, in.nextBytes(bytes));
    out.putInt(bytes).putInt(0);
    out.transferred(bytes);
  }

  /**
   * Clears the setuid and setgid bits after a write, truncate or chown, as the kernel requested.
   */
  private void clearSetId(FileStat written) throws IOException {
    Access left = written.access().afterWrite();
    if (left != written.access()) {
      files.setAccess(written.inode(), left);
    }
  }

  private int allocate(Request in) throws IOException {
    PolarFile handle = handle(in.nextLong());
    long offset = in.nextLong();
    long length = in.nextLong();
    int mode = in.nextInt();
    switch (mode) {
      case 0 -> handle.allocate(offset, length);
      case KEEP_SIZE -> handle.allocateKeepingSize(offset, length);
      case KEEP_SIZE | PUNCH_HOLE -> handle.punch(offset, length);
      default -> {
        return ErrorNumbers.EOPNOTSUPP; // ZERO_RANGE, COLLAPSE_RANGE and the others
      }
    }
    return 0;
  }

  private void release(long number) throws IOException {
    Handle handle = open.remove(number);
    if (handle != null) {
      handle.file.close();
    }
  }

  /** Closes the handles and drops the lookup counts that the kernel left behind at unmount. */
  void closeAll() throws IOException {
    for (Long number : List.copyOf(open.keySet())) {
      release(number);
    }
    Map<Long, Long> times = new HashMap<>();
    known.forEach((inode, learned) -> times.put(inode, learned.times));
    files.forget(times);
    known.clear();
  }
}
