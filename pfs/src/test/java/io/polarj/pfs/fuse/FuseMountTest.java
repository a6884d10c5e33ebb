package io.polarj.pfs.fuse;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.TestVolume;
import io.polarj.platform.fuse.FuseDevice;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a FUSE mount with unmodified programs and the JDK's default provider, with and without the
 * page cache.
 */
@ParameterizedClass(name = "cached: {0}")
@ValueSource(booleans = {false, true})
@Tag("heavy")
final class FuseMountTest {
  private static final int NOBODY = 65_534;

  @Parameter boolean cached;
  @TempDir Path directory;
  @AutoClose private TestMount mounted;
  private TestVolume volume;

  @BeforeEach
  void mount() throws IOException {
    mounted = TestMount.on(directory, cached);
    volume = mounted.volume();
  }

  @Test
  void filesAreCreatedWrittenRenamedAndRemoved() throws IOException {
    Path d = Files.createDirectory(directory.resolve("d"));
    Path f = Files.writeString(d.resolve("f ü"), "hello");
    assertThat(Files.readString(f)).isEqualTo("hello");
    assertThat(volume.mounted().stat("/d/f ü").size()).isEqualTo(5);
    Files.writeString(f, " world", StandardOpenOption.APPEND);
    Files.writeString(d.resolve("g"), "other");
    Files.move(f, d.resolve("g"), StandardCopyOption.ATOMIC_MOVE);
    assertThat(Files.readString(d.resolve("g"))).isEqualTo("hello world");
    assertThat(Files.exists(f)).isFalse();
    assertThatThrownBy(() -> Files.delete(d)).isInstanceOf(DirectoryNotEmptyException.class);
    assertThatThrownBy(() -> Files.size(f)).isInstanceOf(NoSuchFileException.class);
    Files.move(d, directory.resolve("e"));
    Files.setLastModifiedTime(directory.resolve("e/g"), FileTime.fromMillis(1_234_567));
    assertThat(volume.mounted().stat("/e/g").modifiedMillis()).isEqualTo(1_234_567);
    Files.delete(directory.resolve("e/g"));
    Files.delete(directory.resolve("e"));
    assertThat(volume.mounted().readdir("/")).isEmpty();
    assertThat(Files.getFileStore(directory).getTotalSpace())
        .isEqualTo(volume.mounted().space().totalBytes());
  }

  @Test
  void longDirectoriesAreListedWhole() throws IOException {
    TreeSet<String> names = new TreeSet<>();
    for (int i = 0; i < 400; i++) {
      String name = "a rather long name for a file, number " + i;
      Files.createFile(directory.resolve(name));
      names.add(name);
    }
    try (Stream<Path> list = Files.list(directory)) {
      assertThat(list.map(path -> path.getFileName().toString()))
          .containsExactlyInAnyOrderElementsOf(names);
    }
  }

  @Test
  void anUnlinkedOpenFileLivesOnAndLocksHold() throws IOException {
    Path f = directory.resolve("f");
    long free = volume.mounted().space().freeBytes();
    try (FileChannel channel =
        FileChannel.open(
            f, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[5000]));
      Files.delete(f);
      assertThat(channel.size()).isEqualTo(5000);
      assertThat(channel.read(ByteBuffer.allocate(6000), 0)).isEqualTo(5000);
      channel.truncate(10);
      channel.force(true);
      assertThat(channel.size()).isEqualTo(10);
      try (FileLock lock = channel.lock()) {
        assertThat(lock.isValid()).isTrue();
      }
    }
    // The kernel sends RELEASE asynchronously.
    Awaitility.await().atMost(1, MINUTES).until(() -> volume.mounted().space().freeBytes() == free);
  }

  /** A shell script that reopens an unlinked file through its descriptor. */
  private static final String NAMELESS =
      """
      set -e
      cd "$1"
      echo one >f
      exec 3<>f
      rm f
      cat /dev/fd/3
      echo two >/proc/self/fd/3
      echo three >>/proc/self/fd/3
      exec 4<>/proc/self/fd/3 3>&-
      echo another >f
      cat /dev/fd/4 f
      """;

  @Test
  void anUnlinkedFileIsOpenedAgainThroughItsDescriptor() throws Exception {
    String said = run("sh", "-c", NAMELESS, "sh", directory.toString());
    assertThat(said.lines()).containsExactly("one", "two", "three", "another");
    // The root directory and the other file remain. The kernel sends RELEASE asynchronously.
    Awaitility.await().atMost(1, MINUTES).until(() -> volume.mounted().space().files() == 2);
  }

  @Test
  void repeatedlyReplacedFileIsAlwaysComplete() throws Exception {
    Path conf = Files.writeString(directory.resolve("conf"), "x".repeat(10));
    Path next = directory.resolve("conf.tmp");
    AtomicBoolean ended = new AtomicBoolean();
    Callable<Integer> reader =
        () -> {
          int opened = 0;
          while (!ended.get()) {
            try (FileChannel channel = FileChannel.open(conf, StandardOpenOption.READ)) {
              assertThat(channel.size()).isEqualTo(10);
              assertThat(channel.read(ByteBuffer.allocate(100))).isEqualTo(10);
            }
            assertThat(Files.size(conf)).isEqualTo(10);
            opened++;
          }
          return opened;
        };
    try (ExecutorService readers = Executors.newFixedThreadPool(2)) {
      List<Future<Integer>> counts = List.of(readers.submit(reader), readers.submit(reader));
      try {
        for (int i = 0; i < 2000; i++) {
          Files.writeString(next, "y".repeat(10));
          Files.move(next, conf, StandardCopyOption.ATOMIC_MOVE);
        }
      } finally {
        ended.set(true);
      }
      for (Future<Integer> count : counts) {
        assertThat(count.get()).isPositive();
      }
    }
    // The root directory and the file remain. The kernel sends FORGET asynchronously.
    Awaitility.await().atMost(1, MINUTES).until(() -> volume.mounted().space().files() == 2);
  }

  @Test
  void hardLinksShareContent() throws IOException {
    Path f = Files.writeString(directory.resolve("f"), "hello");
    Path d = Files.createDirectory(directory.resolve("d"));
    Path g = Files.createLink(d.resolve("g"), f);
    Files.writeString(g, " world", StandardOpenOption.APPEND);
    assertThat(Files.readString(f)).isEqualTo("hello world");
    assertThat(Files.getAttribute(f, "unix:nlink")).isEqualTo(2);
    assertThatThrownBy(() -> Files.createLink(g, f)).isInstanceOf(FileAlreadyExistsException.class);
    Files.delete(f);
    assertThat(Files.getAttribute(g, "unix:nlink")).isEqualTo(1);
    assertThat(Files.readString(g)).isEqualTo("hello world");
    Path h = Files.createLink(directory.resolve("h"), g);
    Files.move(g, directory.resolve("i"));
    Files.delete(h);
    assertThat(Files.readString(directory.resolve("i"))).isEqualTo("hello world");
    assertThat(volume.mounted().readdir("/")).extracting(FileStat::name).containsExactly("d", "i");
  }

  /** Prints the result of system calls that the JDK does not expose. */
  private static final String CALLS =
      """
      import ctypes, errno, fcntl, mmap, os, stat, sys
      os.chdir(sys.argv[1])
      libc = ctypes.CDLL(None, use_errno=True)
      def c(result):
        if result < 0:
          raise OSError(ctypes.get_errno(), '')
      def call(name, what):
        try:
          what()
          print(name, 'works')
        except OSError as e:
          print(name, errno.errorcode[e.errno])
      os.mkdir('d')
      for name in 'f', 'g':
        with open(name, 'wb') as made:
          made.write(b'x' * 9000)
      f = os.open('f', os.O_RDWR)
      g = os.open('g', os.O_RDWR)
      gone = os.open('gone', os.O_RDWR | os.O_CREAT)
      os.unlink('gone')
      space = lambda mode: c(
          libc.fallocate(f, mode, ctypes.c_long(0), ctypes.c_long(4096)))
      call('link', lambda: os.link('f', 'l'))
      call('link of a directory', lambda: os.link('d', 'x'))
      nameless = b'/proc/self/fd/%d' % gone
      call('open without a name', lambda: os.open(nameless, os.O_RDWR))
      os.mkdir('left')
      left = os.open('left', os.O_RDONLY)
      os.rmdir('left')
      call('list a removed directory', lambda: os.listdir('/proc/self/fd/%d' % left))
      call('link without a name', lambda: c(libc.linkat(-100, nameless, -100, b'x', 0x400)))
      call('name that is not UTF-8', lambda: os.mkdir(b'caf\\xe9'))
      call('symlink', lambda: os.symlink('f', 's'))
      call('mkfifo', lambda: os.mkfifo('p'))
      call('mknod of a device', lambda: os.mknod('c', stat.S_IFCHR | 0o600, os.makedev(1, 3)))
      call('chown', lambda: os.chown('f', 1, 1))
      call('fchmod without a name', lambda: os.fchmod(gone, 0o600))
      call('setxattr', lambda: os.setxattr('f', 'user.a', b'1'))
      call('getxattr', lambda: os.getxattr('f', 'user.a'))
      call('O_TMPFILE', lambda: os.open('.', os.O_TMPFILE | os.O_RDWR))
      call('O_DIRECT', lambda: os.open('f', os.O_DIRECT | os.O_RDWR))
      call('RENAME_NOREPLACE', lambda: c(libc.renameat2(-100, b'f', -100, b'g', 1)))
      call('RENAME_EXCHANGE', lambda: c(libc.renameat2(-100, b'f', -100, b'g', 2)))
      call('RENAME_WHITEOUT', lambda: c(libc.renameat2(-100, b'f', -100, b'w', 4)))
      call('fallocate', lambda: space(0))
      call('keep size', lambda: space(1))
      call('punch hole', lambda: space(3))
      call('collapse range', lambda: space(8))
      call('zero range', lambda: space(16))
      call('insert range', lambda: space(32))
      call('chattr', lambda: fcntl.ioctl(f, 0x80086601, bytes(8)))
      call('FICLONE', lambda: fcntl.ioctl(g, 0x40049409, f))
      call('copy_file_range', lambda: os.copy_file_range(f, g, 4096))
      call('SEEK_DATA', lambda: os.lseek(f, 0, os.SEEK_DATA))
      call('flock', lambda: fcntl.flock(f, fcntl.LOCK_EX))
      call('fcntl lock', lambda: fcntl.lockf(f, fcntl.LOCK_EX))
      call('lease', lambda: fcntl.fcntl(g, fcntl.F_SETLEASE, fcntl.F_WRLCK))
      call('private mapping', lambda: mmap.mmap(f, 4096, flags=mmap.MAP_PRIVATE))
      call('fsync of a directory', lambda: os.fsync(os.open('d', os.O_RDONLY)))
      """;

  @Test
  void everySystemCallWorksOrIsRefusedAsTheReadmeSays() throws Exception {
    String said = run("python3", "-c", CALLS, directory.toString());
    assertThat(said.lines().filter(line -> !line.endsWith(" works")))
        .containsExactly(
            "link of a directory EPERM",
            "list a removed directory ESTALE",
            "link without a name ENOENT",
            "name that is not UTF-8 EILSEQ",
            "mknod of a device EPERM",
            "setxattr ENOTSUP",
            "getxattr ENOTSUP",
            "O_TMPFILE ENOTSUP",
            "RENAME_NOREPLACE EEXIST",
            "RENAME_EXCHANGE EINVAL",
            "RENAME_WHITEOUT EINVAL",
            "collapse range ENOTSUP",
            "zero range ENOTSUP",
            "insert range ENOTSUP",
            "chattr ENOTTY",
            "FICLONE ENOTSUP");
    assertThat(directory.resolve("f")).hasSize(9000);
  }

  @Test
  void symbolicLinksResolve() throws IOException {
    Path d = Files.createDirectory(directory.resolve("d"));
    Files.writeString(d.resolve("f"), "hello");
    Path link = Files.createSymbolicLink(directory.resolve("l"), Path.of("d/f"));
    assertThat(Files.readSymbolicLink(link)).isEqualTo(Path.of("d/f"));
    assertThat(Files.readString(link)).isEqualTo("hello");
    assertThat(Files.isSymbolicLink(link)).isTrue();
    assertThatThrownBy(() -> Files.createSymbolicLink(link, d))
        .isInstanceOf(FileAlreadyExistsException.class);
    Files.delete(link);
    assertThat(d.resolve("f")).exists();
    Path tooLong = Path.of("x/".repeat(2100));
    assertThatThrownBy(() -> Files.createSymbolicLink(link, tooLong))
        .isInstanceOf(FileSystemException.class);
  }

  @Test
  void ownersAndPermissionsAreKept() throws Exception {
    Path d = Files.createDirectory(directory.resolve("d"));
    Path f = Files.writeString(d.resolve("f"), "x");
    Files.setAttribute(f, "unix:mode", 0640);
    Files.setAttribute(f, "unix:uid", 1234);
    Files.setAttribute(d, "unix:gid", 99);
    Files.writeString(f, "other", StandardOpenOption.APPEND);
    try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      socket.bind(UnixDomainSocketAddress.of(d.resolve("s")));
    }
    try (PfsVolume seen = volume.mountReader()) {
      assertThat(seen.stat("/d/f").access()).isEqualTo(new Access(0100640, 1234, 0));
      assertThat(seen.stat("/d").access().group()).isEqualTo(99);
      assertThat(seen.stat("/d/s").access().mode() & 0170000).isEqualTo(0140000);
    }
    assertThat(Files.getAttribute(f, "unix:mode")).isEqualTo(0100640);
    assertThat(Files.getAttribute(f, "unix:uid")).isEqualTo(1234);
  }

  @Test
  void writeTruncateAndChownClearSetuid() throws Exception {
    Path program = directory.resolve("program");
    String path = program.toString();
    List<List<String>> changes =
        List.of(
            List.of("sh", "-c", "echo more >> " + path),
            List.of("sh", "-c", "echo other > " + path),
            List.of("truncate", "--size=1", path),
            List.of("chown", "7", path));
    for (List<String> change : changes) {
      Files.deleteIfExists(program);
      Files.writeString(program, "what it does");
      Files.setAttribute(program, "unix:uid", NOBODY);
      Files.setAttribute(program, "unix:mode", 06777);
      List<String> command = new ArrayList<>(change);
      if (!change.getFirst().equals("chown")) { // chown requires root
        command.addAll(0, List.of("setpriv", "--reuid=" + NOBODY, "--clear-groups"));
      }
      run(command.toArray(String[]::new));
      assertThat(volume.mounted().stat("/program").access().mode())
          .as(change.toString())
          .isEqualTo(0100777);
    }
  }

  @Test
  void randomOperationsMatchAModel() throws IOException {
    long seed = 20_261_121;
    Random random = new Random(seed);
    byte[] model = new byte[300_000];
    int size = 0;
    Path f = directory.resolve("f");
    RandomAccessFile file = new RandomAccessFile(f.toFile(), "rw");
    for (int step = 0; step < 600; step++) {
      String what = "seed " + seed + " step " + step;
      int at = random.nextInt(250_000);
      switch (random.nextInt(6)) {
        case 0, 1 -> {
          byte[] bytes = new byte[1 + random.nextInt(40_000)];
          random.nextBytes(bytes);
          file.seek(at);
          file.write(bytes);
          System.arraycopy(bytes, 0, model, at, bytes.length);
          size = Math.max(size, at + bytes.length);
        }
        case 2, 3 -> {
          byte[] bytes = new byte[1 + random.nextInt(40_000)];
          file.seek(at);
          int read = file.read(bytes);
          int expected = Math.min(bytes.length, size - at);
          assertThat(read).as(what).isEqualTo(expected <= 0 ? -1 : expected);
          if (read > 0) {
            assertThat(Arrays.mismatch(bytes, 0, read, model, at, at + read))
                .as(what)
                .isEqualTo(-1);
          }
        }
        case 4 -> {
          file.setLength(at);
          if (at < size) {
            Arrays.fill(model, at, size, (byte) 0);
          }
          size = at;
        }
        default -> {
          file.close();
          file = new RandomAccessFile(f.toFile(), "rw");
          assertThat(file.length()).as(what).isEqualTo(size);
        }
      }
    }
    file.close();
    assertThat(Files.readAllBytes(f)).isEqualTo(Arrays.copyOf(model, size));
  }

  @Test
  void fioVerifyPasses() throws Exception {
    run(
        "fio",
        "--name=verify",
        "--directory=" + directory,
        "--rw=randwrite",
        "--bs=4k",
        "--size=8m",
        "--direct=1",
        "--ioengine=psync",
        "--numjobs=2",
        "--verify=crc32c",
        "--verify_state_save=0");
  }

  @Test
  void sqliteWorks() throws Exception {
    run(
        "sqlite3",
        directory.resolve("t.db").toString(),
        "PRAGMA journal_mode=DELETE; CREATE TABLE t(a); BEGIN; INSERT INTO t VALUES(1),(2);"
            + "COMMIT; INSERT INTO t SELECT a + 2 FROM t;");
    String count =
        run(
            "sqlite3",
            directory.resolve("t.db").toString(),
            "SELECT COUNT(*) FROM t; PRAGMA integrity_check;");
    assertThat(count.lines()).containsExactly("4", "ok");
  }

  @Test
  void staleMountErrorSuggestsUmount(@TempDir Path abandoned) throws Exception {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                AbandonedMount.class.getName(),
                abandoned.toString())
            .inheritIO()
            .start();
    try {
      assertThat(program.waitFor()).isZero();
      assertThatThrownBy(() -> FuseDevice.mount(abandoned, "next", false))
          .hasMessageContaining("has exited; run `umount " + abandoned + "`");
    } finally {
      run("umount", abandoned.toString());
    }
    FuseDevice.mount(abandoned, "next", false).close();
  }

  private String run(String... command) throws Exception {
    Path program = Path.of("/usr/bin", command[0]);
    assumeTrue(Files.isExecutable(program), program + " is not installed");
    Path output = Files.createTempFile("fuse", ".out");
    try {
      Process process =
          new ProcessBuilder(List.of(command))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      boolean ended = process.waitFor(60, TimeUnit.SECONDS);
      String text = Files.readString(output);
      assertThat(ended).as(text).isTrue();
      assertThat(process.exitValue()).as(text).isZero();
      return text;
    } finally {
      Files.delete(output);
    }
  }
}
