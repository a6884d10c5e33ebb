package io.polarj.platform.fuse;

import io.polarj.platform.linux.Syscall;
import io.polarj.platform.linux.SystemError;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One FUSE mount: /dev/fuse, mounted with mount(2), which requires root. Requests and replies are
 * transferred as whole messages, which the caller interprets. Any number of threads may read and
 * write concurrently. The mount ends with {@link #close} or umount(8).
 */
public final class FuseDevice implements AutoCloseable {
  private static final Path DEVICE = Path.of("/dev/fuse");
  private static final int O_RDWR_CLOEXEC = 2 | 0x80000;
  private static final int O_RDONLY_CLOEXEC = 0x80000;
  private static final long MS_RDONLY = 1;
  private static final long MS_NOSUID_NODEV = 2 | 4;
  private static final long MS_REMOUNT = 32;
  private static final long MS_BIND = 4096;
  private static final int MNT_DETACH = 2;

  private final int fd;
  private final Path mountPoint;
  private final AtomicBoolean mounted = new AtomicBoolean(true);

  private FuseDevice(int fd, Path mountPoint) {
    this.fd = fd;
    this.mountPoint = mountPoint;
  }

  /** Returns why FUSE is unavailable, or null. */
  public static String missing() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return "FUSE requires Linux";
    }
    if (!Files.exists(DEVICE)) {
      return DEVICE + " does not exist: the kernel has no FUSE, or its module is not loaded";
    }
    if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
      return DEVICE + " is not accessible to this user: mounting requires root";
    }
    return null;
  }

  /** Mounts on an existing directory. {@code name} appears in the mount table. */
  public static FuseDevice mount(Path mountPoint, String name, boolean readOnly)
      throws IOException {
    String missing = missing();
    if (missing != null) {
      throw new IOException(missing);
    }
    requireDirectory(mountPoint);
    Path real = mountPoint.toRealPath();
    try (Arena arena = Arena.ofConfined()) {
      long path = arena.allocateFrom(DEVICE.toString()).address();
      int fd = (int) Syscall.OPENAT.call(Syscall.AT_FDCWD, path, O_RDWR_CLOEXEC);
      if (fd < 0) {
        throw new IOException("opening " + DEVICE + ": " + SystemError.message(-fd));
      }
      String options =
          "fd=" + fd + ",rootmode=40000,user_id=0,group_id=0,default_permissions,allow_other";
      long result =
          Syscall.MOUNT.call(
              arena.allocateFrom(name).address(),
              arena.allocateFrom(real.toString()).address(),
              arena.allocateFrom("fuse.polarfs").address(),
              MS_NOSUID_NODEV | (readOnly ? MS_RDONLY : 0),
              arena.allocateFrom(options).address());
      if (result < 0) {
        Syscall.CLOSE.call(fd);
        throw new IOException("mounting on " + real + ": " + SystemError.message(-result));
      }
      FuseDevice device = new FuseDevice(fd, real);
      if (readOnly) {
        device.makeMountPointWritable();
      }
      return device;
    }
  }

  private static void requireDirectory(Path mountPoint) throws IOException {
    try {
      if (Files.readAttributes(mountPoint, BasicFileAttributes.class).isDirectory()) {
        return;
      }
    } catch (FileSystemException e) {
      if (SystemError.text(SystemError.ENOTCONN).equals(e.getReason())) {
        throw new IOException(
            "the process that served "
                + mountPoint
                + " has exited; run `umount "
                + mountPoint
                + "` to remove its stale mount",
            e);
      }
    }
    throw new IOException(mountPoint + " is not a directory");
  }

  /**
   * Makes only the file system read-only, not the mount point. Bind mounts of it, such as those in
   * containers, then become writable together with the file system.
   */
  private void makeMountPointWritable() throws IOException {
    try {
      remount(mountPoint, MS_BIND);
    } catch (IOException e) {
      try (this) {
        throw e;
      }
    }
  }

  /**
   * Remounts read-write, or read-only so that the kernel rejects changes with EROFS. Requires root.
   * Open files stay open.
   */
  public static void remount(Path mountPoint, boolean readOnly) throws IOException {
    remount(mountPoint.toRealPath(), readOnly ? MS_RDONLY : 0);
    if (readOnly) {
      remount(mountPoint.toRealPath(), MS_BIND);
    }
  }

  private static void remount(Path real, long flags) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long result =
          Syscall.MOUNT.call(
              0,
              arena.allocateFrom(real.toString()).address(),
              0,
              MS_REMOUNT | MS_NOSUID_NODEV | flags);
      if (result < 0) {
        throw new IOException("remounting " + real + ": " + SystemError.message(-result));
      }
    }
  }

  /** Waits for a request. Returns its length, or -1 if the mount has ended. */
  public long read(MemorySegment into) throws IOException {
    while (true) {
      long bytes = transfer(Syscall.READ, into);
      if (bytes >= 0) {
        return bytes;
      }
      switch ((int) -bytes) {
        case SystemError.ENODEV -> {
          return -1;
        }
        case SystemError.EINTR, SystemError.EAGAIN, SystemError.ENOENT -> {}
        default -> throw new IOException("reading " + DEVICE + ": " + SystemError.message(-bytes));
      }
    }
  }

  /** Sends a reply. The kernel drops it if the request has been aborted. */
  public void write(MemorySegment answer) throws IOException {
    long bytes = transfer(Syscall.WRITE, answer);
    if (bytes < 0 && -bytes != SystemError.ENOENT && -bytes != SystemError.ENODEV) {
      throw new IOException("writing " + DEVICE + ": " + SystemError.message(-bytes));
    }
  }

  /** Starts the write-back of the kernel's cached pages. Requests must still be being served. */
  public void writeBack() throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long path = arena.allocateFrom(mountPoint.toString()).address();
      int root = (int) Syscall.OPENAT.call(Syscall.AT_FDCWD, path, O_RDONLY_CLOEXEC);
      if (root < 0) {
        throw new IOException("opening " + mountPoint + ": " + SystemError.message(-root));
      }
      long result = Syscall.SYNCFS.call(root);
      Syscall.CLOSE.call(root);
      if (result < 0) {
        throw new IOException("writing back " + mountPoint + ": " + SystemError.message(-result));
      }
    }
  }

  /** Detaches the mount. {@link #read} returns -1 once its last user is gone. */
  public void unmount() throws IOException {
    if (mounted.compareAndSet(true, false)) {
      try (Arena arena = Arena.ofConfined()) {
        long path = arena.allocateFrom(mountPoint.toString()).address();
        long result = Syscall.UMOUNT2.call(path, MNT_DETACH);
        if (result < 0 && -result != SystemError.EINVAL) { // EINVAL: already unmounted
          throw new IOException("unmounting " + mountPoint + ": " + SystemError.message(-result));
        }
      }
    }
  }

  /** Closes the connection. No thread may still be reading. */
  @Override
  public void close() throws IOException {
    try {
      unmount();
    } finally {
      Syscall.CLOSE.call(fd);
    }
  }

  private long transfer(Syscall call, MemorySegment memory) {
    try {
      return call.call(fd, memory.address(), memory.byteSize());
    } finally {
      Reference.reachabilityFence(memory);
    }
  }
}
