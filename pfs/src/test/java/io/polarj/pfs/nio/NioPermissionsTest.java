package io.polarj.pfs.nio;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares permissions and owners using {@link BothProviders}. New files use only permissions that
 * the host's umask does not affect.
 */
final class NioPermissionsTest {
  private static final FileAttribute<?> PRIVATE =
      PosixFilePermissions.asFileAttribute(of("rwx------"));

  @TempDir Path local;
  @AutoClose private BothProviders both;

  @BeforeEach
  void mount() throws IOException {
    both = new BothProviders(local);
  }

  private static Set<PosixFilePermission> of(String text) {
    return PosixFilePermissions.fromString(text);
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path, NOFOLLOW_LINKS));
  }

  @Test
  void permissionsAreReadAndSet() throws Exception {
    both.same(out -> {
      Path f = Files.writeString(out.path("f"), "text");
      Path d = Files.createDirectory(out.path("d"));
      for (String text : List.of("rwxrwxrwx", "r--r-----", "--x--x--x", "rw-r--r--", "---------")) {
        out.note("set", () -> Files.setPosixFilePermissions(f, of(text)));
        out.note("read", () -> permissions(f));
        out.note("executable", () -> Files.isExecutable(f));
        out.note("set of directory", () -> Files.setPosixFilePermissions(d, of(text)));
        out.note("read of directory", () -> permissions(d));
      }
      out.note("by name", () -> Files.setAttribute(f, "posix:permissions", of("rwx--x---")));
      out.note("read", () -> permissions(f));
      out.note("wrong type", () -> Files.setAttribute(f, "posix:permissions", "rwx"));
      out.note("basic", () -> Files.setAttribute(f, "permissions", of("rwx------")));
      out.note("none", () -> Files.setPosixFilePermissions(out.path("none"), of("rwx------")));
      Path link = Files.createSymbolicLink(out.path("link"), f);
      out.note("through a link", () -> Files.setPosixFilePermissions(link, of("rw-------")));
      out.note("read", () -> permissions(f));
      out.note("read of a link", () -> permissions(link));
    });
  }

  private static PosixFileAttributeView posix(Path path) {
    return Files.getFileAttributeView(path, PosixFileAttributeView.class, NOFOLLOW_LINKS);
  }

  @Test
  void newFilesGetThePermissionsAskedFor() throws Exception {
    both.same(out -> {
      Path f = out.path("f");
      out.note("file", () -> permissions(Files.createFile(f, PRIVATE)));
      out.note("directory", () -> permissions(Files.createDirectory(out.path("d"), PRIVATE)));
      out.note("directories", () -> permissions(Files.createDirectories(out.path("e/f"), PRIVATE)));
      out.note("temporary", () -> permissions(Files.createTempFile(out.root(), "a", "b", PRIVATE)));
      Files.setPosixFilePermissions(f, of("rw-r-----"));
      out.does("open", () -> Files.newByteChannel(f, Set.of(CREATE, WRITE), PRIVATE).close());
      out.note("keeps its own", () -> permissions(f));
      out.note("link", () -> Files.createSymbolicLink(out.path("link"), f, PRIVATE));
    });
  }

  @Test
  void copiesAndMovedFilesKeepPermissions() throws Exception {
    both.same(out -> {
      Path f = Files.createFile(out.path("f"), PRIVATE);
      Path d = Files.createDirectory(out.path("d"), PRIVATE);
      for (Path path : List.of(f, d)) {
        String name = path.getFileName().toString();
        out.note("copy", () -> permissions(Files.copy(path, out.path(name + 1))));
        Files.setPosixFilePermissions(path, of("rwxrwxrwx"));
        out.note("all", () -> permissions(Files.copy(path, out.path(name + 2), COPY_ATTRIBUTES)));
        out.note("move", () -> permissions(Files.move(path, out.path(name + 3))));
      }
    });
  }

  @Test
  void attributeViewsMatch() throws Exception {
    both.same(out -> {
      Path f = Files.createFile(out.path("f"), PRIVATE);
      for (String names :
          List.of(
              "posix:*",
              "owner:*",
              "basic:*",
              "posix:size,permissions",
              "posix:colour",
              "owner:size",
              "basic:owner",
              "owner",
              "posix:permissions,*")) {
        out.note(names, () -> new TreeSet<>(Files.readAttributes(f, names).keySet()));
      }
      out.note("posix", () -> posix(f).name());
      FileOwnerAttributeView view = Files.getFileAttributeView(f, FileOwnerAttributeView.class);
      out.note("owner", view::name);
      out.note("same owner", () -> view.getOwner().equals(posix(f).readAttributes().owner()));
      out.note(
          "owner is no group", () -> view.getOwner().equals(posix(f).readAttributes().group()));
      out.note("set", () -> Files.setOwner(f, Files.getOwner(f)));
      out.does("set group", () -> posix(f).setGroup(posix(f).readAttributes().group()));
      out.does("group as owner", () -> view.setOwner(posix(f).readAttributes().group()));
      out.does("nobody", () -> view.setOwner(null));
      out.does("foreign", () -> view.setOwner(() -> "root"));
      FileSystem system = f.getFileSystem();
      var principals = system.getUserPrincipalLookupService();
      out.note("number", () -> principals.lookupPrincipalByName("123456").getName());
      out.note(
          "number of a group", () -> principals.lookupPrincipalByGroupName("123456").getName());
      out.note("unknown", () -> principals.lookupPrincipalByName("no such user"));
      out.note(
          "views",
          () ->
              system.supportedFileAttributeViews().containsAll(Set.of("basic", "posix", "owner")));
      out.note("store", () -> Files.getFileStore(f).supportsFileAttributeView("posix"));
    });
  }
}
