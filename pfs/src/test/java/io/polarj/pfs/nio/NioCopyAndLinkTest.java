package io.polarj.pfs.nio;

import static io.polarj.pfs.nio.BothProviders.names;
import static io.polarj.pfs.nio.BothProviders.text;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares copies, moves and links using {@link BothProviders}. */
final class NioCopyAndLinkTest {
  @TempDir Path local;
  @AutoClose private BothProviders both;

  @BeforeEach
  void mount() throws IOException {
    both = new BothProviders(local);
  }

  @Test
  void copyAndMoveTreatTargetsAlike() throws Exception {
    CopyOption[][] choices = {
      {}, {StandardCopyOption.REPLACE_EXISTING}, {StandardCopyOption.ATOMIC_MOVE}
    };
    List<String> sources = List.of("file", "empty", "full", "none");
    List<String> targets = List.of("new", "file2", "empty2", "full2", "file", "full/in", "none/x");
    both.same(out -> {
      for (CopyOption[] options : choices) {
        for (String from : sources) {
          for (String to : targets) {
            boolean inside = to.startsWith(from + "/");
            for (boolean move : new boolean[] {false, true}) {
              if (inside && !move) {
                continue;
              }
              Path base = out.path((move ? "m" : "c") + out.seen().size());
              populate(base);
              String what = (move ? "move " : "copy ") + from + " " + to + Arrays.toString(options);
              Path source = base.resolve(from);
              Path target = base.resolve(to);
              transfer(out, what, move, base, source, target, options);
            }
          }
        }
      }
    });
  }

  private static void populate(Path base) throws IOException {
    Files.createDirectories(base.resolve("empty"));
    Files.createDirectories(base.resolve("empty2"));
    Files.createDirectories(base.resolve("full/in"));
    Files.createDirectories(base.resolve("full2/in"));
    Files.writeString(base.resolve("file"), "one");
    Files.writeString(base.resolve("file2"), "two");
  }

  @Test
  void linksAreNamesOfOneFile() throws Exception {
    both.same(out -> {
      Path f = Files.writeString(out.path("f"), "hello");
      Path d = Files.createDirectory(out.path("d"));
      Path g = d.resolve("g");
      out.does("link", () -> Files.createLink(g, f));
      out.note("same file", () -> Files.isSameFile(f, g));
      out.note("append", () -> Files.writeString(g, " world", APPEND));
      out.note("read", () -> text(f));
      out.does("link over a file", () -> Files.createLink(g, f));
      out.does("link to nothing", () -> Files.createLink(out.path("x"), out.path("none")));
      out.does("link to a directory", () -> Files.createLink(out.path("x"), d));
      out.does("link in no directory", () -> Files.createLink(out.path("none/x"), f));
      out.does("delete", () -> Files.delete(f));
      out.note("read again", () -> text(g));
    });
  }

  @Test
  @SuppressWarnings("StreamResourceLeak") // names closes the stream.
  void symbolicLinksAreFollowedByDefault() throws Exception {
    both.same(out -> {
      Path d = Files.createDirectories(out.path("d/deep"));
      Path f = Files.writeString(out.path("d/f"), "hello");
      link(out, "toFile", "d/f");
      link(out, "toDirectory", "d/deep");
      link(out, "toLink", "toFile");
      link(out, "toNothing", "d/none");
      link(out, "toItself", "toItself");
      link(out, "ring", "d/back");
      link(out, "d/back", "../ring");
      link(out, "d/up", "../d/./f");
      link(out, "toRoot", out.root().toString());
      link(out, "throughFile", "d/f/x");
      link(out, "toFile", "taken");
      out.does("in no directory", () -> Files.createSymbolicLink(out.path("no/x"), f));
      List<String> names =
          List.of(
              "toFile",
              "toDirectory",
              "toLink",
              "toNothing",
              "toItself",
              "ring",
              "d/up",
              "toRoot",
              "throughFile",
              "toRoot/d/f",
              "toRoot/toRoot/toFile",
              "toDirectory/../f",
              "toDirectory/..",
              "toFile/..",
              "toNothing/../d",
              "none",
              "d/f");
      for (String name : names) {
        probe(out, name);
      }
      out.note("list", () -> names(Files.list(out.path("toRoot/d"))));
      out.note("walk", () -> names(Files.walk(out.root())));
      out.note("walk into", () -> names(Files.walk(d, FileVisitOption.FOLLOW_LINKS)));
      out.note("append", () -> Files.writeString(out.path("toLink"), " world", APPEND));
      out.note("text", () -> text(f));
      out.note("new", () -> Files.writeString(out.path("toNothing"), "x", CREATE_NEW));
      out.note("made behind", () -> Files.writeString(out.path("toNothing"), "made"));
      out.note("made", () -> text(out.path("d/none")));
      out.note("mkdir", () -> Files.createDirectory(out.path("ring")));
      out.note("mkdirs", () -> Files.createDirectories(out.path("toDirectory/a/b")));
      out.note("mkdirs over link", () -> Files.createDirectories(out.path("toDirectory")));
      out.note("hard link", () -> Files.createLink(out.path("hard"), out.path("toFile")));
      out.note("hard link is one", () -> Files.isSymbolicLink(out.path("hard")));
      out.note("same", () -> Files.isSameFile(out.path("toLink"), f));
      out.note("same directory", () -> Files.isSameFile(out.path("toRoot"), out.root()));
      out.does("delete", () -> Files.delete(out.path("toFile")));
      out.does("delete of a link to a directory", () -> Files.delete(out.path("toDirectory")));
      out.does("delete below", () -> Files.delete(out.path("toRoot/d/up")));
      out.note("what is left", () -> names(Files.walk(out.root())));
    });
  }

  private static void link(Outcomes out, String name, String leadsTo) {
    Path target = out.root().getFileSystem().getPath(leadsTo);
    out.note("link " + name, () -> Files.createSymbolicLink(out.path(name), target));
  }

  private static void probe(Outcomes out, String name) {
    Path path = out.path(name);
    out.note(name + " leads to", () -> Files.readSymbolicLink(path));
    out.note(name + " text", () -> text(path));
    out.note(name + " exists", () -> Files.exists(path));
    out.note(name + " exists itself", () -> Files.exists(path, NOFOLLOW_LINKS));
    out.note(name + " not exists", () -> Files.notExists(path));
    out.note(name + " file", () -> Files.isRegularFile(path));
    out.note(name + " directory", () -> Files.isDirectory(path));
    out.note(name + " directory itself", () -> Files.isDirectory(path, NOFOLLOW_LINKS));
    out.note(name + " link", () -> Files.isSymbolicLink(path));
    out.note(name + " readable", () -> Files.isReadable(path));
    out.note(name + " real", path::toRealPath);
    out.note(name + " real itself", () -> path.toRealPath(NOFOLLOW_LINKS));
    String kinds = "isSymbolicLink,isDirectory";
    out.note(name + " attributes", () -> new TreeMap<>(Files.readAttributes(path, kinds)));
    out.note(
        name + " attributes itself",
        () -> new TreeMap<>(Files.readAttributes(path, kinds, NOFOLLOW_LINKS)));
    out.does(
        name + " opened itself", () -> Files.newByteChannel(path, READ, NOFOLLOW_LINKS).close());
    out.note(name + " time", () -> Files.setLastModifiedTime(path, FileTime.fromMillis(5000)));
    out.note(name + " time read", () -> Files.getLastModifiedTime(path));
  }

  @Test
  void copyAndMoveTreatLinksAlike() throws Exception {
    CopyOption[][] choices = {
      {},
      {NOFOLLOW_LINKS},
      {StandardCopyOption.REPLACE_EXISTING},
      {StandardCopyOption.REPLACE_EXISTING, NOFOLLOW_LINKS}
    };
    List<String> sources = List.of("toFile", "toFull", "toNothing", "file");
    List<String> targets = List.of("new", "toFile", "toFile2", "toFull2", "toNothing2", "toFull/x");
    both.same(out -> {
      for (CopyOption[] options : choices) {
        for (String from : sources) {
          for (String to : targets) {
            for (boolean move : new boolean[] {false, true}) {
              Path base = out.path((move ? "m" : "c") + out.seen().size());
              populate(base);
              for (String target : List.of("file", "full", "nothing", "file2", "full2")) {
                String name = "to" + Character.toUpperCase(target.charAt(0)) + target.substring(1);
                Files.createSymbolicLink(base.resolve(name), base.getFileSystem().getPath(target));
              }
              Files.createSymbolicLink(
                  base.resolve("toNothing2"), base.getFileSystem().getPath("nothing2"));
              String what = (move ? "move " : "copy ") + from + " " + to + Arrays.toString(options);
              Path source = base.resolve(from);
              Path target = base.resolve(to);
              transfer(out, what, move, base, source, target, options);
              out.note(what + " link", () -> Files.readSymbolicLink(target));
            }
          }
        }
      }
    });
  }

  @SuppressWarnings("StreamResourceLeak") // names closes the stream.
  private static void transfer(
      Outcomes out,
      String what,
      boolean move,
      Path base,
      Path source,
      Path target,
      CopyOption... options) {
    out.note(
        what,
        () -> move ? Files.move(source, target, options) : Files.copy(source, target, options));
    out.note(what + " tree", () -> names(Files.walk(base)));
    out.note(what + " text", () -> text(target));
  }
}
