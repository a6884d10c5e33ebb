// The read-only commands. Each mounts the volume read-only, concurrently with its writer.
package io.polarj.server.pfs;

import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.LinkWalk;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.file.SpaceStat;
import io.polarj.pfs.volume.FileExtent;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.VolumeDump;
import io.polarj.platform.disk.ByteSize;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

final class ReadCommands {
  private ReadCommands() {}

  static String child(String directory, String name) {
    return directory.endsWith("/") ? directory + name : directory + "/" + name;
  }

  /** Returns the last component of a path, ignoring trailing slashes. It is empty for the root. */
  static String name(String path) {
    int end = path.length();
    while (end > 0 && path.charAt(end - 1) == '/') {
      end--;
    }
    return path.substring(path.lastIndexOf('/', end - 1) + 1, end);
  }

  /** The file types, as {@code ls} and {@code stat} distinguish them. */
  private enum Kind {
    DIRECTORY("d", "directory"),
    LINK("l", "symbolic link"),
    SPECIAL("s", "pipe or socket"),
    FILE("-", "file");

    private final String letter;
    private final String text;

    Kind(String letter, String text) {
      this.letter = letter;
      this.text = text;
    }
  }

  private static Kind kind(FileStat stat) {
    if (stat.directory()) {
      return Kind.DIRECTORY;
    }
    return stat.access().isLink()
        ? Kind.LINK
        : stat.access().isSpecial() ? Kind.SPECIAL : Kind.FILE;
  }

  private static void print(FileStat stat, boolean details) {
    if (details) {
      System.out.printf(
          "%s %12d %12d %s %s%n",
          kind(stat).letter,
          stat.size(),
          stat.allocatedBytes(),
          Instant.ofEpochMilli(stat.modifiedMillis()),
          stat.name());
    } else {
      System.out.println(stat.name() + (stat.directory() ? "/" : ""));
    }
  }

  /** A command that mounts the volume or a snapshot read-only. */
  abstract static class Read implements Callable<Integer> {
    @Mixin private PfsTarget target;
    @Mixin private ViewOptions view;

    abstract void read(PfsVolume files) throws IOException;

    @Override
    public Integer call() {
      return target.reading(view, this::read);
    }
  }

  @Command(name = "ls", mixinStandardHelpOptions = true, description = "List files.")
  static final class Ls extends Read {
    @Option(
        names = "-l",
        description = "Also show each file's type, size, allocated space and modification time.")
    private boolean details;

    @Option(names = "-R", description = "List subdirectories recursively.")
    private boolean recursive;

    @Parameters(
        defaultValue = "/",
        paramLabel = "PATH",
        description = "Path on the volume (default: /).")
    private String path;

    @Override
    void read(PfsVolume files) throws IOException {
      if (files.stat(path).directory()) {
        list(files, path);
      } else {
        print(files.stat(path), details);
      }
    }

    private void list(FileSystem files, String directory) throws IOException {
      if (recursive) {
        System.out.println(directory + ":");
      }
      List<FileStat> entries = files.readdir(directory);
      entries.forEach(entry -> print(entry, details));
      for (FileStat entry : entries) {
        if (recursive && entry.directory()) {
          System.out.println();
          list(files, child(directory, entry.name()));
        }
      }
    }
  }

  @Command(name = "tree", mixinStandardHelpOptions = true, description = "Draw a tree of files.")
  static final class Tree extends Read {
    @Parameters(
        defaultValue = "/",
        paramLabel = "PATH",
        description = "Path on the volume (default: /).")
    private String path;

    @Override
    void read(PfsVolume files) throws IOException {
      System.out.println(path);
      draw(files, path, "");
    }

    private static void draw(FileSystem files, String directory, String indent) throws IOException {
      List<FileStat> entries = files.readdir(directory);
      for (int i = 0; i < entries.size(); i++) {
        FileStat entry = entries.get(i);
        boolean last = i == entries.size() - 1;
        String size = entry.directory() ? "/" : "  " + ByteSize.format(entry.size());
        System.out.println(indent + (last ? "└── " : "├── ") + entry.name() + size);
        if (entry.directory()) {
          draw(files, child(directory, entry.name()), indent + (last ? "    " : "│   "));
        }
      }
    }
  }

  @Command(name = "cat", mixinStandardHelpOptions = true, description = "Print files.")
  static final class Cat extends Read {
    private static final int BUFFER_BYTES = 1 << 20;

    @Parameters(arity = "1..*", paramLabel = "PATH", description = "Paths on the volume.")
    private List<String> paths;

    @Override
    void read(PfsVolume files) throws IOException {
      for (String path : paths) {
        print(files, path);
      }
    }

    private static void print(FileSystem files, String path) throws IOException {
      String followed = LinkWalk.follow(files, path, true);
      try (PolarFile file = files.open(followed, Set.of(OpenMode.READ));
          Arena arena = Arena.ofShared()) {
        MemorySegment buffer = arena.allocate(BUFFER_BYTES, 4096);
        int bytes;
        for (long at = 0; (bytes = file.read(at, buffer)) > 0; at += bytes) {
          System.out.write(buffer.asSlice(0, bytes).toArray(ValueLayout.JAVA_BYTE));
        }
        System.out.flush();
      }
    }
  }

  @Command(
      name = "stat",
      mixinStandardHelpOptions = true,
      description = "Show a file's attributes.")
  static final class Stat extends Read {
    @Parameters(paramLabel = "PATH", description = "Path on the volume.")
    private String path;

    @Override
    void read(PfsVolume files) throws IOException {
      FileStat stat = files.stat(path);
      System.out.printf(
          "path %s%ninode %x%ntype %s%nlinks %d%nsize %d%nallocated %d%nmodified %s%n",
          path,
          stat.inode(),
          kind(stat).text,
          stat.links(),
          stat.size(),
          stat.allocatedBytes(),
          Instant.ofEpochMilli(stat.modifiedMillis()));
    }
  }

  @Command(
      name = "du",
      mixinStandardHelpOptions = true,
      description = "Show the space that directories use.")
  static final class Du extends Read {
    @Option(names = "-s", description = "Print only the total.")
    private boolean summary;

    @Parameters(
        defaultValue = "/",
        paramLabel = "PATH",
        description = "Path on the volume (default: /).")
    private String path;

    /** A file with several hard links is counted once. */
    private final Set<Long> counted = new HashSet<>();

    @Override
    void read(PfsVolume files) throws IOException {
      System.out.println(sum(files, path) + "\t" + path);
    }

    private long sum(FileSystem files, String at) throws IOException {
      FileStat stat = files.stat(at);
      long bytes = stat.allocatedBytes();
      if (stat.directory()) {
        for (FileStat entry : files.readdir(at)) {
          String name = child(at, entry.name());
          long own = counted.add(entry.inode()) ? entry.allocatedBytes() : 0;
          long below = entry.directory() ? sum(files, name) : own;
          if (entry.directory() && !summary) {
            System.out.println(below + "\t" + name);
          }
          bytes += below;
        }
      }
      return bytes;
    }
  }

  @Command(name = "df", mixinStandardHelpOptions = true, description = "Show the volume's space.")
  static final class Df extends Read {
    @Override
    void read(PfsVolume files) throws IOException {
      SpaceStat space = files.space();
      System.out.printf(
          "size %s, free %s, %d files%n",
          ByteSize.format(space.totalBytes()), ByteSize.format(space.freeBytes()), space.files());
    }
  }

  @Command(
      name = "map",
      mixinStandardHelpOptions = true,
      description = "Show a file's extents: offset in the file, offset on the volume, bytes.")
  static final class MapExtents extends Read {
    @Parameters(paramLabel = "PATH", description = "Path on the volume.")
    private String path;

    @Override
    void read(PfsVolume files) throws IOException {
      for (FileExtent extent : files.extents(path)) {
        System.out.printf(
            "%12d %14d %12d%n", extent.fileOffset(), extent.volumeOffset(), extent.bytes());
      }
    }
  }

  /** The structure to dump. */
  enum Part {
    header,
    journal,
    metadata
  }

  @Command(
      name = "dump",
      mixinStandardHelpOptions = true,
      description = "Print the volume's header, its journal or its metadata objects.")
  static final class Dump implements Callable<Integer> {
    @Mixin private PfsTarget target;
    @Mixin private SnapshotOption snapshot;

    @Parameters(
        defaultValue = "header",
        paramLabel = "PART",
        description = "The part to print: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Part part;

    @Override
    public Integer call() {
      return target.device(
          snapshot,
          opened -> {
            VolumeDump dump = new VolumeDump(opened.device(), System.out::println);
            switch (part) {
              case header -> dump.header();
              case journal -> dump.journal();
              case metadata -> dump.metadata();
            }
          });
    }
  }
}
