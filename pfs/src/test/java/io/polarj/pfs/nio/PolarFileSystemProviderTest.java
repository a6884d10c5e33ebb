package io.polarj.pfs.nio;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.TestVolume;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotLinkException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests behavior that has no equivalent in the JDK's default provider. */
final class PolarFileSystemProviderTest {
  private TestVolume volume;
  private FileSystem fileSystem;

  @BeforeEach
  void mount() throws IOException {
    volume = TestVolume.make(32L << 20);
    fileSystem = PolarFileSystemProvider.mounted("data", volume.mounted());
  }

  @AfterEach
  void unmount() throws IOException {
    fileSystem.close();
    volume.close();
  }

  @Test
  void aUriFindsTheMountedVolume() throws IOException {
    Path path = Path.of(URI.create("pfs://data/dir/%C3%BC%20x"));
    assertThat(path).isEqualTo(fileSystem.getPath("/dir/ü x"));
    assertThat(path.toUri()).isEqualTo(URI.create("pfs://data/dir/ü%20x"));
    assertThat(Path.of(path.toUri())).isEqualTo(path);
    assertThat(FileSystems.getFileSystem(URI.create("pfs://data/"))).isSameAs(fileSystem);
    Files.createDirectory(path.getParent());
    assertThat(Files.readString(Files.writeString(path, "x"))).isEqualTo("x");
    assertThat(Files.getFileStore(path).type()).isEqualTo("polarfs");
    assertThat(Files.getFileStore(path).getUsableSpace()).isBetween(1L, 32L << 20);
  }

  @Test
  void unmountedVolumeErrorExplainsHowToMount() {
    assertThatThrownBy(() -> Path.of(URI.create("pfs://other/x")))
        .isInstanceOf(FileSystemNotFoundException.class)
        .hasMessageContaining("newFileSystem");
    assertThatThrownBy(() -> Path.of(URI.create("pfs:x")))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aVolumeIsMountedOnceInAProcess() {
    assertThatThrownBy(() -> PolarFileSystemProvider.mounted("data", volume.mounted()))
        .isInstanceOf(FileSystemAlreadyExistsException.class);
    assertThatThrownBy(() -> FileSystems.newFileSystem(URI.create("pfs://data/"), Map.of()))
        .isInstanceOf(FileSystemAlreadyExistsException.class);
  }

  @Test
  void mountingNeedsToKnowTheCluster(@TempDir Path empty) {
    URI other = URI.create("pfs://other/");
    assertThatThrownBy(() -> FileSystems.newFileSystem(other, Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("data");
    assertThatThrownBy(() -> FileSystems.newFileSystem(other, Map.of("mode", "r")))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> FileSystems.newFileSystem(other, Map.of("colour", "red")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("colour");
    assertThatThrownBy(() -> FileSystems.newFileSystem(other, Map.of("data", empty)))
        .isInstanceOf(FileSystemException.class)
        .hasMessageContaining("polarj up");
  }

  @Test
  void closingTheFileSystemClosesItsChannelsAndFreesTheName() throws IOException {
    Path path = fileSystem.getPath("/f");
    FileChannel channel = FileChannel.open(path, CREATE, WRITE);
    fileSystem.close();
    assertThat(channel.isOpen()).isFalse();
    assertThatThrownBy(() -> channel.write(ByteBuffer.allocate(1)))
        .isInstanceOf(ClosedChannelException.class);
    assertThatThrownBy(() -> Files.size(path)).isInstanceOf(ClosedFileSystemException.class);
    assertThat(volume.mounted().exists("/f")).as("the underlying mount stays open").isTrue();
    fileSystem = PolarFileSystemProvider.mounted("data", volume.mounted());
    assertThat(Files.size(fileSystem.getPath("/f"))).isZero();
  }

  @Test
  void closingTheFileSystemHonorsDeleteOnClose() throws IOException {
    FileChannel.open(fileSystem.getPath("/temporary"), CREATE, WRITE, DELETE_ON_CLOSE);
    fileSystem.close();
    assertThat(volume.mounted().exists("/temporary")).isFalse();
  }

  @Test
  void mappingIsRefusedAndSaysWhatToDo() throws IOException {
    try (FileChannel channel = FileChannel.open(fileSystem.getPath("/f"), CREATE, READ, WRITE)) {
      assertThatThrownBy(() -> channel.map(FileChannel.MapMode.READ_ONLY, 0, 1))
          .isInstanceOf(UnsupportedOperationException.class)
          .hasMessageContaining("read into a buffer");
    }
  }

  @Test
  void appendersOfOneFileNeverOverwriteEachOther() throws Exception {
    Path path = fileSystem.getPath("/log");
    Files.createFile(path);
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      List<Future<?>> writers = new ArrayList<>();
      for (byte value = 1; value <= 3; value++) {
        byte own = value;
        writers.add(threads.submit(() -> append(path, own)));
      }
      writers.add(threads.submit(() -> appendByTheMount("/log", (byte) 4)));
      for (Future<?> writer : writers) {
        writer.get();
      }
    }
    int[] records = new int[5];
    byte[] all = Files.readAllBytes(path);
    assertThat(all).hasSize(4 * 50 * 33);
    for (int at = 0; at < all.length; at += 33) {
      for (int i = 0; i < 33; i++) {
        assertThat(all[at + i]).isEqualTo(all[at]);
      }
      records[all[at]]++;
    }
    assertThat(records).containsExactly(0, 50, 50, 50, 50);
  }

  private static Void append(Path path, byte value) throws IOException {
    byte[] record = new byte[33];
    java.util.Arrays.fill(record, value);
    try (FileChannel channel = FileChannel.open(path, APPEND)) {
      for (int i = 0; i < 50; i++) {
        channel.write(ByteBuffer.wrap(record));
      }
    }
    return null;
  }

  /** Appends through the file API, bypassing the provider. */
  private Void appendByTheMount(String path, byte value) throws IOException {
    byte[] record = new byte[33];
    java.util.Arrays.fill(record, value);
    try (PolarFile file = volume.mounted().open(path, Set.of(OpenMode.READ, OpenMode.WRITE))) {
      for (int i = 0; i < 50; i++) {
        file.append(MemorySegment.ofArray(record));
      }
    }
    return null;
  }

  @Test
  void aReadOnlyMountShowsTheWritersFilesAndRefusesChanges() throws IOException {
    Files.writeString(fileSystem.getPath("/f"), "one");
    try (PfsVolume reader = volume.mountReader();
        FileSystem second = PolarFileSystemProvider.mounted("reader", reader)) {
      assertThat(second.isReadOnly()).isTrue();
      assertThat(Files.readString(second.getPath("/f"))).isEqualTo("one");
      Files.writeString(fileSystem.getPath("/g"), "two");
      assertThat(Files.readString(second.getPath("/g"))).isEqualTo("two");
      assertThat(Files.isWritable(second.getPath("/f"))).isFalse();
      assertThatThrownBy(() -> Files.writeString(second.getPath("/f"), "x"))
          .isInstanceOfSatisfying(
              FileSystemException.class,
              e -> assertThat(e.getReason()).isEqualTo("Read-only file system"));
    }
  }

  @Test
  void filesMoveBetweenVolumesButNotAtomically() throws IOException {
    try (TestVolume other = TestVolume.make(32L << 20);
        FileSystem second = PolarFileSystemProvider.mounted("second", other.mounted())) {
      Path from = Files.writeString(fileSystem.getPath("/f"), "text");
      Path to = second.getPath("/g");
      assertThatThrownBy(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE))
          .isInstanceOf(AtomicMoveNotSupportedException.class);
      Access access = new Access(0100750, 5, 6);
      volume.mounted().setAccess("/f", access);
      Files.move(from, to);
      assertThat(other.mounted().stat("/g").access()).isEqualTo(access);
      assertThat(Files.exists(from)).isFalse();
      assertThat(Files.readString(to)).isEqualTo("text");
    }
  }

  @Test
  void defaultAttributesMatchAFuseMount() throws IOException {
    Path file = Files.createFile(fileSystem.getPath("/f"));
    Path directory = Files.createDirectory(fileSystem.getPath("/d"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-r--r--");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
        .isEqualTo("rwxr-xr-x");
    assertThat(Files.getOwner(file).getName()).isEqualTo("0");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    assertThat(volume.mounted().stat("/f").access().orDefaults(false, 7, 8))
        .as("the owner is still unspecified")
        .isEqualTo(new Access(0100700, 7, 8));
  }

  @Test
  void ownersAreNumericIds() throws IOException {
    Path program = Files.createFile(fileSystem.getPath("/f"));
    volume.mounted().setAccess("/f", new Access(0104755, (int) 4_000_000_000L, 77));
    assertThat(Files.getOwner(program).getName()).isEqualTo("4000000000");
    Path copy = Files.copy(program, fileSystem.getPath("/copy"));
    assertThat(volume.mounted().stat("/copy").access())
        .as("a copy drops the setuid bit")
        .isEqualTo(new Access(0100755, Access.UNSPECIFIED, Access.UNSPECIFIED));
    Files.copy(
        program, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
    assertThat(volume.mounted().stat("/copy").access())
        .isEqualTo(volume.mounted().stat("/f").access());
    Files.setOwner(copy, fileSystem.getUserPrincipalLookupService().lookupPrincipalByName("1000"));
    assertThat(volume.mounted().stat("/copy").access())
        .as("chown drops the setuid bit")
        .isEqualTo(new Access(0100755, 1000, 77));
  }

  @Test
  void aScriptStaysExecutableFromHostToVolumeAndBack(@TempDir Path local) throws IOException {
    Path script = Files.writeString(local.resolve("script"), "#!/bin/sh");
    var permissions = PosixFilePermissions.fromString("rwxr-x--x");
    Files.setPosixFilePermissions(script, permissions);
    Path inside = fileSystem.getPath("/script");
    Files.copy(script, inside, StandardCopyOption.COPY_ATTRIBUTES);
    assertThat(Files.getPosixFilePermissions(inside)).isEqualTo(permissions);
    Path back = Files.move(inside, local.resolve("back"));
    assertThat(Files.getPosixFilePermissions(back)).isEqualTo(permissions);
    assertThat(Files.getPosixFilePermissions(Files.move(back, inside))).isEqualTo(permissions);
  }

  @Test
  void linksArePassedOnAsLinks() throws IOException {
    Path file = Files.writeString(fileSystem.getPath("/f"), "text");
    Path leadsTo = fileSystem.getPath("../elsewhere/ü");
    Path link = Files.createSymbolicLink(fileSystem.getPath("/link"), leadsTo);
    assertThat(Files.isSymbolicLink(link)).isTrue();
    assertThat(Files.isRegularFile(link)).isFalse();
    assertThat(Files.readSymbolicLink(link)).isEqualTo(leadsTo);
    assertThatThrownBy(() -> Files.createSymbolicLink(link, file))
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThatThrownBy(() -> Files.readSymbolicLink(file)).isInstanceOf(NotLinkException.class);
    var ofLink =
        Files.getFileAttributeView(link, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    assertThatThrownBy(() -> ofLink.setPermissions(Set.of()))
        .hasMessageContaining("attributes of symbolic link");
    Path copy = Files.copy(link, fileSystem.getPath("/copy"), LinkOption.NOFOLLOW_LINKS);
    assertThat(Files.readSymbolicLink(copy)).isEqualTo(leadsTo);
    Path moved = Files.move(link, fileSystem.getPath("/moved"));
    assertThat(Files.readSymbolicLink(moved)).isEqualTo(leadsTo);
  }

  @Test
  void pipesAndSocketsAreNotTakenForEmptyFiles() throws IOException {
    for (int kind : new int[] {0010000, 0140000}) { // as created by mknod on a FUSE mount
      Access access = new Access(kind | 0600, 0, 0);
      volume.mounted().open("/" + kind, Set.of(OpenMode.CREATE), access).close();
      Path special = fileSystem.getPath("/" + kind);
      assertThat(Files.isRegularFile(special)).isFalse();
      assertThat(Files.readAttributes(special, "isOther")).containsEntry("isOther", true);
      Path there = Files.writeString(fileSystem.getPath("/there"), "text");
      assertThatThrownBy(() -> Files.copy(special, there, StandardCopyOption.REPLACE_EXISTING))
          .hasMessageContaining("a pipe or a socket");
      assertThat(Files.readString(there)).isEqualTo("text");
    }
  }

  @Test
  void fencedWriterGetsAStaleHandleError() throws IOException {
    Path path = Files.writeString(fileSystem.getPath("/f"), "old");
    try (TestVolume next = volume.afterCrash()) {
      assertThatThrownBy(() -> Files.writeString(path, "new"))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("Stale");
      assertThat(next.mounted().stat("/f").size()).isEqualTo(3);
    }
  }
}
