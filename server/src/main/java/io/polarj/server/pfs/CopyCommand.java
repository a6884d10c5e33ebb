// polarj pfs cp: copies out of, into or within a volume. Paths on the volume have the prefix
// "pfs:". If neither path has it, the source is on the volume.
package io.polarj.server.pfs;

import io.polarj.pfs.nio.PolarFileSystemProvider;
import io.polarj.pfs.volume.PfsVolume;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "cp",
    mixinStandardHelpOptions = true,
    description = {
      "Copy files: pfs:/path local, local pfs:/path, or pfs:/path pfs:/other.",
      "Without a pfs: prefix, the first path is the one on the volume."
    })
final class CopyCommand implements Callable<Integer> {
  private static final String PREFIX = "pfs:";

  @Mixin private PfsTarget target;
  @Mixin private ViewOptions view;

  @Option(names = "-r", description = "Include directories and their contents.")
  private boolean recursive;

  @Option(names = "-f", description = "Overwrite existing files.")
  private boolean replace;

  @Option(names = "--progress", description = "Show progress on standard error.")
  private boolean progress;

  @Parameters(index = "0", paramLabel = "FROM", description = "Source path.")
  private String from;

  @Parameters(
      index = "1",
      paramLabel = "TO",
      description = "Target path, or a directory to copy into.")
  private String to;

  @Override
  public Integer call() {
    if (!to.startsWith(PREFIX)) {
      return target.reading(view, this::copy);
    }
    target.requireWritable(view);
    return target.writing(this::copy);
  }

  private void copy(PfsVolume volume) throws IOException {
    // Use a unique name: the enclosing program may have mounted the volume too.
    String name = "cp-" + UUID.randomUUID();
    try (FileSystem files = PolarFileSystemProvider.mounted(name, volume)) {
      Path source =
          from.startsWith(PREFIX) || !to.startsWith(PREFIX) ? onVolume(files, from) : Path.of(from);
      Path wanted = to.startsWith(PREFIX) ? onVolume(files, to) : Path.of(to);
      if (to.endsWith("/") && !Files.isDirectory(wanted) && Files.isRegularFile(source)) {
        throw new FileSystemException(to, null, "there is no such directory");
      }
      TreeCopy copy = new TreeCopy(recursive, replace, new CopyProgress(progress));
      (view.damaged() ? copy.skippingDamagedFiles() : copy).copy(source, wanted);
    } catch (NoSuchFileException e) {
      boolean prefixed = from.startsWith(PREFIX) || to.startsWith(PREFIX);
      throw prefixed || !e.getFile().equals(from) ? e : missingPrefix(e);
    }
  }

  private static Path onVolume(FileSystem files, String path) {
    return files.getPath(path.startsWith(PREFIX) ? path.substring(PREFIX.length()) : path);
  }

  private FileSystemException missingPrefix(NoSuchFileException cause) {
    FileSystemException error =
        new FileSystemException(
            from,
            null,
            "is not on volume "
                + target.volume()
                + "; prefix the target with "
                + PREFIX
                + " to copy to the volume");
    error.initCause(cause);
    return error;
  }
}
