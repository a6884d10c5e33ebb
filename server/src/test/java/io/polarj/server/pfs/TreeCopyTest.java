package io.polarj.server.pfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.pfs.nio.PolarFileSystemProvider;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies trees between the host's file system and PolarFS, and checks the error messages. */
final class TreeCopyTest {
  private static final TreeCopy TREES = new TreeCopy(true, false, new CopyProgress(false));
  private static final TreeCopy FILES = new TreeCopy(false, false, new CopyProgress(false));

  @TempDir Path local;
  @TempDir Path backing;
  private LocalFileSystem mounted;
  private FileSystem volume;
  private Path tree;

  @BeforeEach
  void setUp() throws IOException {
    mounted = new LocalFileSystem(backing, false);
    volume = PolarFileSystemProvider.mounted("tree-copy", mounted);
    tree = Files.createDirectories(local.resolve("tree"));
    Files.createDirectories(tree.resolve("a/empty"));
    byte[] large = new byte[2_500_001];
    new Random(5).nextBytes(large);
    Files.write(tree.resolve("a/large"), large);
    Files.createFile(tree.resolve("nothing"));
  }

  @AfterEach
  void unmount() throws IOException {
    volume.close();
    mounted.close();
  }

  /** Maps each path to a hash of its contents, or to 0 for a directory. */
  private static NavigableMap<String, Integer> content(Path root) throws IOException {
    NavigableMap<String, Integer> found = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.toList()) {
        int hash =
            Files.isDirectory(path) ? 0 : new String(Files.readAllBytes(path), UTF_8).hashCode();
        found.put(root.relativize(path).toString(), hash);
      }
    }
    return found;
  }

  @Test
  void copiesATreeIntoWithinAndOutOfAVolume() throws IOException {
    TREES.copy(tree, volume.getPath("/"));
    assertThat(content(volume.getPath("/tree"))).hasSize(5).isEqualTo(content(tree));
    TREES.copy(volume.getPath("/tree"), volume.getPath("/other"));
    assertThat(content(volume.getPath("/other"))).isEqualTo(content(tree));
    TREES.copy(volume.getPath("/"), local.resolve("back"));
    assertThat(content(local.resolve("back/other"))).isEqualTo(content(tree));
    assertThat(content(local.resolve("back/tree"))).isEqualTo(content(tree));
  }

  @Test
  void damagedFileDoesNotStopTheCopy() throws IOException {
    TREES.copy(tree, volume.getPath("/"));
    Object damaged =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {io.polarj.pfs.file.FileSystem.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("open") && arguments[0].equals("/tree/a/large")) {
                throw new PfsException(Errno.EIO, "metadata object 7 is damaged");
              }
              return method.invoke(mounted, arguments);
            });
    try (FileSystem left =
        PolarFileSystemProvider.mounted("damaged", (io.polarj.pfs.file.FileSystem) damaged)) {
      Path from = left.getPath("/tree");
      Path to = local.resolve("left");
      TreeCopy tolerant = new TreeCopy(true, false, new CopyProgress(false)).skippingDamagedFiles();
      assertThatThrownBy(() -> tolerant.copy(from, to)).hasMessageContaining("damaged files: ");
      assertThat(content(to)).containsKeys("nothing", "a/empty").doesNotContainKey("a/large");
    }
  }

  @Test
  void errorsNameTheFileAndTheRemedy() throws IOException {
    Path root = volume.getPath("/");
    assertThatThrownBy(() -> FILES.copy(tree, root)).hasMessageContaining("-r copies it");
    TREES.copy(tree, root);
    assertThatThrownBy(() -> TREES.copy(tree, root)).hasMessageContaining("-f replaces it");
    new TreeCopy(true, true, new CopyProgress(false)).copy(tree, root);
    Path there = volume.getPath("/tree");
    assertThatThrownBy(() -> TREES.copy(there, there.resolve("a")))
        .hasMessageContaining("into itself, to /tree/a/tree");
    Path file = there.resolve("a/large");
    assertThatThrownBy(() -> FILES.copy(file, file))
        .hasMessageContaining("same file as the source");
    assertThat(Files.size(file)).isEqualTo(2_500_001);
  }

  @Test
  void linksAreCopiedAsLinksWhateverTheirTarget() throws IOException {
    for (String linkTarget : List.of("a/large", "a", "..", "nowhere")) {
      Files.createSymbolicLink(
          tree.resolve("to " + linkTarget.replace('/', ' ')), Path.of(linkTarget));
    }
    Path copy = local.resolve("copy");
    TREES.copy(tree, copy);
    assertThat(Files.readSymbolicLink(copy.resolve("to a large"))).isEqualTo(Path.of("a/large"));
    assertThat(Files.readSymbolicLink(copy.resolve("to a"))).isEqualTo(Path.of("a"));
    assertThat(Files.readSymbolicLink(copy.resolve("to .."))).isEqualTo(Path.of(".."));
    assertThat(Files.readSymbolicLink(copy.resolve("to nowhere"))).isEqualTo(Path.of("nowhere"));
    Path link = tree.resolve("to a large");
    assertThatThrownBy(() -> TREES.copy(link, copy)).hasMessageContaining("-f replaces it");
    FILES.copy(link, local.resolve("single"));
    assertThat(local.resolve("single")).isRegularFile().hasSameBinaryContentAs(link);
  }

  @Test
  void socketIsSkippedAndReported() throws IOException {
    Path socket = tree.resolve("a/socket");
    try (ServerSocketChannel bound = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      bound.bind(UnixDomainSocketAddress.of(socket));
      assertThatThrownBy(() -> TREES.copy(tree, volume.getPath("/")))
          .hasMessageContaining(socket.toString())
          .hasMessageContaining("left out");
    }
    Files.delete(socket);
    assertThat(content(volume.getPath("/tree"))).isEqualTo(content(tree));
  }
}
