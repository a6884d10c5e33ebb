// The commands that modify a volume. Each is the volume's writer while it runs.
package io.polarj.server.pfs;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.platform.disk.ByteSize;
import io.polarj.server.config.ChunkSize;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

final class ChangeCommands {
  private ChangeCommands() {}

  @Command(
      name = "mkfs",
      mixinStandardHelpOptions = true,
      description = "Create a volume with an empty file system: --volume NAME --size 1G.")
  static final class Mkfs implements Callable<Integer> {
    @Mixin private PfsTarget target;

    @Option(
        names = "--size",
        required = true,
        paramLabel = "SIZE",
        description = "Volume size, such as 512M or 4G.")
    private String size;

    @Option(
        names = "--chunk-size",
        paramLabel = "SIZE",
        description = {
          "Chunk size. The volume is rounded up to whole chunks.",
          "Default: " + ChunkSize.DEFAULT + "."
        })
    private String chunkSize;

    @Option(
        names = "--replicas",
        defaultValue = "3",
        paramLabel = "N",
        description = "Copies of every chunk (default: ${DEFAULT-VALUE}).")
    private int replicas;

    @Option(
        names = "--block-size",
        paramLabel = "SIZE",
        description = {
          "Allocation unit: a power of two, at least 16K. Each file uses at least one.",
          "Default: 64K; 1M from 4T on."
        })
    private String blockSize;

    @Option(
        names = "--files",
        paramLabel = "N",
        description = {
          "Number of files to reserve metadata for (default: one for every 128K, up to 131072).",
          "Each further file uses 512 bytes of free space."
        })
    private long files;

    @Override
    public Integer call() {
      if (target.volume().equals(ClusterIdentity.VOLUME)) {
        throw new StartException(
            "mkfs: volume "
                + ClusterIdentity.VOLUME
                + " is reserved for the database; name another one with --volume");
      }
      int block = blockSize == null ? 0 : (int) Math.clamp(bytes(blockSize), 1, Integer.MAX_VALUE);
      long volumeBytes = bytes(size);
      long chunk = chunkSize == null ? ChunkSize.of(volumeBytes) : bytes(chunkSize);
      return target.create(new RemoteVolume.NewVolume(volumeBytes, chunk, replicas, block, files));
    }

    private static long bytes(String text) {
      try {
        return ByteSize.parse(text);
      } catch (IllegalArgumentException e) {
        throw new StartException("mkfs: " + e.getMessage(), e);
      }
    }
  }

  @Command(name = "mkdir", mixinStandardHelpOptions = true, description = "Create directories.")
  static final class Mkdir implements Callable<Integer> {
    @Mixin private PfsTarget target;

    @Option(names = "-p", description = "Create missing parents and accept existing directories.")
    private boolean parents;

    @Parameters(arity = "1..*", paramLabel = "PATH", description = "Paths on the volume.")
    private List<String> paths;

    @Override
    public Integer call() {
      return target.writing(files -> {
        for (String path : paths) {
          if (parents) {
            createWithParents(files, path);
          } else {
            files.mkdir(path);
          }
        }
      });
    }

    private static void createWithParents(FileSystem files, String path) throws IOException {
      for (int end = path.indexOf('/', 1); ; end = path.indexOf('/', end + 1)) {
        String part = end < 0 ? path : path.substring(0, end);
        if (!files.exists(part)) {
          files.mkdir(part);
        } else if (!files.stat(part).directory()) {
          throw new PfsException(Errno.ENOTDIR, part);
        }
        if (end < 0) {
          return;
        }
      }
    }
  }

  @Command(name = "rm", mixinStandardHelpOptions = true, description = "Remove files.")
  static final class Rm implements Callable<Integer> {
    @Mixin private PfsTarget target;

    @Option(names = "-r", description = "Include directories and their contents.")
    private boolean recursive;

    @Option(names = "-f", description = "Ignore missing files.")
    private boolean force;

    @Parameters(arity = "1..*", paramLabel = "PATH", description = "Paths on the volume.")
    private List<String> paths;

    @Override
    public Integer call() {
      return target.writing(files -> {
        for (String path : paths) {
          rejectRoot(path);
        }
        for (String path : paths) {
          if (!force || files.exists(path)) {
            remove(files, path, files.stat(path).directory());
          }
        }
      });
    }

    /** Checked up front: otherwise the removal would fail only after deleting every file. */
    private static void rejectRoot(String path) throws PfsException {
      if (path.startsWith("/") && ReadCommands.name(path).isEmpty()) {
        throw new PfsException(
            Errno.EBUSY, path + " is the root directory; name its entries instead");
      }
    }

    private void remove(FileSystem files, String path, boolean directory) throws IOException {
      if (!directory) {
        files.unlink(path);
        return;
      }
      if (!recursive) {
        throw new PfsException(Errno.EISDIR, path);
      }
      for (FileStat entry : files.readdir(path)) {
        remove(files, ReadCommands.child(path, entry.name()), entry.directory());
      }
      files.rmdir(path);
    }
  }

  @Command(
      name = "mv",
      mixinStandardHelpOptions = true,
      description = "Rename a file or directory; an existing file is replaced atomically.")
  static final class Mv implements Callable<Integer> {
    @Mixin private PfsTarget target;

    @Parameters(index = "0", paramLabel = "FROM", description = "Path on the volume.")
    private String from;

    @Parameters(
        index = "1",
        paramLabel = "TO",
        description = "New path, or a directory to move into.")
    private String to;

    @Override
    public Integer call() {
      return target.writing(files -> {
        boolean into = files.exists(to) && files.stat(to).directory();
        files.rename(from, into ? ReadCommands.child(to, ReadCommands.name(from)) : to);
      });
    }
  }
}
