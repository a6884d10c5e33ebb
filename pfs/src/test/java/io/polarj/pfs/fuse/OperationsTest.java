package io.polarj.pfs.fuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.TestVolume;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests request orders that the kernel produces only occasionally, without a kernel. */
@Tag("heavy")
final class OperationsTest {
  private static final int LOOKUP = 1;
  private static final int FORGET = 2;
  private static final int GETATTR = 3;
  private static final int READLINK = 5;
  private static final int SYMLINK = 6;
  private static final int MKDIR = 9;
  private static final int UNLINK = 10;
  private static final int RENAME = 12;
  private static final int OPEN = 14;
  private static final int READ = 15;
  private static final int WRITE = 16;
  private static final int STATFS = 17;
  private static final int OPENDIR = 27;
  private static final int READDIR = 28;
  private static final int CREATE = 35;
  private static final int O_RDWR = 2;
  private static final int KILL_SUIDGID = 4;
  private static final long ROOT = 1;
  private static final int ATTRIBUTES_AT = 16;

  private final Arena arena = Arena.ofShared();
  private final Reply answer = new Reply(arena, 1 << 16, MountOptions.DEFAULT);
  private TestVolume volume;
  private Operations operations;

  @BeforeEach
  void mount() throws IOException {
    volume = TestVolume.make(128L << 20);
    operations = new Operations(volume.mounted(), SystemClock.INSTANCE, false);
    write("/f", "old");
    write("/g", "newer");
  }

  @AfterEach
  void unmount() throws IOException {
    operations.closeAll();
    volume.close();
    arena.close();
  }

  private void write(String path, String text) throws IOException {
    FileSystem files = volume.mounted();
    Set<OpenMode> modes = Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE);
    try (PolarFile file = files.open(path, modes)) {
      file.write(0, MemorySegment.ofArray(text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /** Builds a request from ints, longs, names and raw byte names. */
  private static Request request(int opcode, long node, Object... fields) {
    ByteBuffer message = ByteBuffer.allocate(4096).order(ByteOrder.nativeOrder());
    message.putInt(4, opcode).putLong(16, node).position(Request.HEADER_BYTES);
    for (Object field : fields) {
      switch (field) {
        case Integer number -> message.putInt(number);
        case Long number -> message.putLong(number);
        case String name -> message.put(name.getBytes(StandardCharsets.UTF_8)).put((byte) 0);
        case byte[] name -> message.put(name).put((byte) 0);
        default -> throw new IllegalArgumentException(field.toString());
      }
    }
    return new Request(MemorySegment.ofArray(message.array()).asSlice(0, message.position()));
  }

  /** Executes a request and returns the reply body. */
  private ByteBuffer ask(int opcode, long node, Object... fields) throws IOException {
    answer.clear();
    assertThat(operations.run(request(opcode, node, fields), answer)).isZero();
    byte[] message = answer.message(1, 0).toArray(ValueLayout.JAVA_BYTE);
    return ByteBuffer.wrap(message, 16, message.length - 16).slice().order(ByteOrder.nativeOrder());
  }

  private long lookup(String name) throws IOException {
    return ask(LOOKUP, ROOT, name).getLong(0);
  }

  private long open(long node) throws IOException {
    return ask(OPEN, node, 0, 0).getLong(0);
  }

  private String read(long node, long handle) throws IOException {
    return StandardCharsets.UTF_8.decode(ask(READ, node, handle, 0L, 100)).toString();
  }

  private static void assertFails(Errno errno, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            PfsException.class, error -> assertThat(error.errno()).isEqualTo(errno));
  }

  @Test
  void aNodeIsTheSameFileWhenAnotherTakesItsName() throws IOException {
    long old = lookup("f");
    long before = open(old);
    ask(RENAME, ROOT, ROOT, "g", "f");
    assertThat(read(old, open(old))).isEqualTo("old");
    assertThat(read(old, before)).isEqualTo("old");
    assertThat(ask(GETATTR, old, 0, 0, 0L).getLong(ATTRIBUTES_AT + 8)).isEqualTo(3);
    assertThat(ask(GETATTR, old, 1, 0, before).getLong(ATTRIBUTES_AT + 8)).isEqualTo(3);
    long now = lookup("f");
    assertThat(now).isNotEqualTo(old);
    assertThat(read(now, open(now))).isEqualTo("newer");
  }

  @Test
  void aNodeFromBeforeARestoreIsStaleUntilItIsLookedUpAgain() throws IOException {
    byte[] snapshot = volume.snapshot();
    volume.mounted().mkdir("/before");
    PfsVolume reader = volume.mountReader();
    operations = new Operations(reader, SystemClock.INSTANCE, false);
    ByteBuffer entry = ask(LOOKUP, ROOT, "before");
    long node = entry.getLong(0);
    assertThat(entry.getLong(8)).as("generation").isZero();
    ask(GETATTR, node, 0, 0, 0L);
    volume = volume.restore(snapshot);
    volume.mounted().mkdir("/after");
    reader.refresh();
    assertFails(Errno.ESTALE, () -> ask(GETATTR, node, 0, 0, 0L));
    assertFails(Errno.ESTALE, () -> ask(OPENDIR, node, 0, 0));
    assertFails(Errno.ENOENT, () -> lookup("before"));
    entry = ask(LOOKUP, ROOT, "after");
    assertThat(entry.getLong(0)).as("the same id").isEqualTo(node);
    assertThat(entry.getLong(8)).as("generation").isEqualTo(1);
    ask(GETATTR, node, 0, 0, 0L);
  }

  @Test
  void replacedFileIsFreedOnLastForget() throws IOException {
    long old = lookup("f");
    lookup("f");
    long files = volume.mounted().space().files();
    ask(RENAME, ROOT, ROOT, "g", "f");
    operations.forget(request(FORGET, old, 1L), false);
    assertThat(volume.mounted().space().files()).isEqualTo(files);
    operations.forget(request(FORGET, old, 1L), false);
    assertThat(volume.mounted().space().files()).isEqualTo(files - 1);
    assertFails(Errno.ESTALE, () -> open(old));
  }

  @Test
  void replacedFileIsFreedOnUnmount() throws IOException {
    lookup("f");
    long free = volume.mounted().space().freeBytes();
    ask(RENAME, ROOT, ROOT, "g", "f");
    operations.closeAll();
    assertThat(volume.mounted().space().freeBytes()).isGreaterThan(free);
  }

  @Test
  void deletedNodeIsStale() throws IOException {
    long node = lookup("f");
    ask(UNLINK, ROOT, "f");
    assertFails(Errno.ESTALE, () -> open(node));
    assertFails(Errno.ESTALE, () -> ask(GETATTR, node, 0, 0, 0L));
    assertFails(Errno.ENOENT, () -> lookup("f"));
  }

  @Test
  void replacedOpenFileStaysBrieflyReadableOnAReadOnlyMount() throws IOException {
    SimScheduler time = new SimScheduler(1);
    PfsVolume reader = volume.mountReader(time.newLoop("reader", 0).clock());
    operations = new Operations(reader, SystemClock.INSTANCE, false);
    long node = lookup("f");
    long handle = open(node);
    volume.mounted().rename("/g", "/f");
    reader.refresh();
    assertThat(ask(GETATTR, node, 0, 0, 0L).getLong(ATTRIBUTES_AT + 8)).isEqualTo(3);
    assertThat(read(node, handle)).hasSize(3); // This writer has no quarantine.
    time.runUntil(time.nowNanos() + 2_000_000_000L);
    assertFails(Errno.ESTALE, () -> ask(GETATTR, node, 0, 0, 0L));
    assertFails(Errno.ESTALE, () -> read(node, handle));
  }

  @Test
  void anUnlinkedFileIsOpenedAgainWhileItIsOpen() throws IOException {
    long node = lookup("f");
    open(node);
    ask(UNLINK, ROOT, "f");
    assertThat(read(node, open(node))).isEqualTo("old");
  }

  @Test
  void rewinddirShowsCurrentEntries() throws IOException {
    long handle = ask(OPENDIR, ROOT, 0, 0).getLong(0);
    assertThat(entries(handle, 0)).contains("f", "g").doesNotContain("later");
    volume.mounted().mkdir("/later");
    volume.mounted().unlink("/f");
    assertThat(entries(handle, 2))
        .as("continued listing")
        .contains("f", "g")
        .doesNotContain("later");
    assertThat(entries(handle, 0)).as("rewinddir").contains("later", "g").doesNotContain("f");
  }

  private String entries(long handle, long offset) throws IOException {
    ByteBuffer entries = ask(READDIR, ROOT, handle, offset, 4096);
    return StandardCharsets.ISO_8859_1.decode(entries).toString();
  }

  @Test
  void invalidUtf8NamesAreRejected() throws IOException {
    byte[] latin = "caf\u00e9".getBytes(StandardCharsets.ISO_8859_1);
    assertFails(Errno.EILSEQ, () -> ask(LOOKUP, ROOT, (Object) latin));
    assertFails(Errno.EILSEQ, () -> ask(MKDIR, ROOT, 0755, 0, latin));
    String replaced = new String(latin, StandardCharsets.UTF_8);
    assertThat(volume.mounted().exists("/" + replaced)).isFalse();
    ask(MKDIR, ROOT, 0755, 0, replaced);
    assertThat(volume.mounted().exists("/" + replaced)).isTrue();
  }

  @Test
  void linkTargetsMayBeInvalidUtf8() throws IOException {
    byte[] latin = "/caf\u00e9".getBytes(StandardCharsets.ISO_8859_1);
    ask(SYMLINK, ROOT, "link", latin);
    ByteBuffer target = ask(READLINK, lookup("link"));
    assertThat(target).isEqualTo(ByteBuffer.wrap(latin));
  }

  @Test
  void overlongLinkTargetFailsWithEnametoolong() throws IOException {
    write("/longest", "a".repeat(4095));
    write("/longer", "a".repeat(4096));
    assertThat(ask(READLINK, lookup("longest")).remaining()).isEqualTo(4095);
    assertFails(Errno.ENAMETOOLONG, () -> ask(READLINK, lookup("longer")));
  }

  @Test
  void setgidDirectoryPassesOnItsGroup() throws IOException {
    FileSystem files = volume.mounted();
    files.mkdir("/d", new Access(0042775, 5, 77));
    long directory = lookup("d");
    ask(CREATE, directory, O_RDWR, 0100640, 0, 0, "f");
    ask(MKDIR, directory, 0755, 0, "sub");
    ask(SYMLINK, directory, "link", "f");
    assertThat(files.stat("/d/f").access()).isEqualTo(new Access(0100640, 0, 77));
    assertThat(files.stat("/d/sub").access()).isEqualTo(new Access(0042755, 0, 77));
    assertThat(files.stat("/d/link").access()).isEqualTo(Access.ofLink(0, 77));
  }

  @Test
  void unprivilegedWriteClearsSetuid() throws IOException {
    FileSystem files = volume.mounted();
    files.setAccess("/f", new Access(0106775, 5, 77));
    long handle = ask(OPEN, lookup("f"), O_RDWR, 0).getLong(0);
    ask(WRITE, lookup("f"), handle, 0L, 2, 0, 0L, 0, 0, "n");
    assertThat(files.stat("/f").access().mode()).as("root writes").isEqualTo(0106775);
    ask(WRITE, lookup("f"), handle, 0L, 2, KILL_SUIDGID, 0L, 0, 0, "n");
    assertThat(files.stat("/f").access()).isEqualTo(new Access(0100775, 5, 77));
  }

  @Test
  void inodesInUseAndFreeAddUp() throws IOException {
    ByteBuffer before = ask(STATFS, ROOT);
    long all = before.getLong(24);
    long free = before.getLong(32);
    assertThat(free).isPositive();
    assertThat(all - free).as("the root directory and two files").isEqualTo(3);
    ask(MKDIR, ROOT, 0755, 0, "d");
    ByteBuffer after = ask(STATFS, ROOT);
    assertThat(after.getLong(24)).isEqualTo(all);
    assertThat(after.getLong(32)).isEqualTo(free - 1);
  }
}
