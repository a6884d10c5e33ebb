// polarj pfs cp: out of a volume, into one, or within one. What is on the volume is marked with
// "pfs:"; when nothing is marked, the first path is the one on the volume.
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
  private static final String MARK = "pfs:";

  @Mixin private PfsTarget target;
  @Mixin private ViewOptions view;

  @Option(names = "-r", description = "Include directories and their contents.")
  private boolean recursive;

  @Option(names = "-f", description = "Overwrite existing files.")
  private boolean replace;

  @Option(names = "--progress", description = "Show progress on standard error.")
  private boolean progress;

  @Parameters(index = "0", description = "Source path.")
  private String from;

  @Parameters(index = "1", description = "Target path, or a directory to copy into.")
  private String to;

  @Override
  public Integer call() {
    if (!to.startsWith(MARK)) {
      return target.reading(view, this::copy);
    }
    target.mustBeNow(view);
    return target.writing(this::copy);
  }

  private void copy(PfsVolume volume) throws IOException {
    // under a name of its own: the program around it may have mounted the volume as well
    String name = "cp-" + UUID.randomUUID();
    try (FileSystem files = PolarFileSystemProvider.mounted(name, volume)) {
      Path source =
          from.startsWith(MARK) || !to.startsWith(MARK) ? onVolume(files, from) : Path.of(from);
      Path wanted = to.startsWith(MARK) ? onVolume(files, to) : Path.of(to);
      if (to.endsWith("/") && !Files.isDirectory(wanted) && Files.isRegularFile(source)) {
        throw new FileSystemException(to, null, "there is no such directory");
      }
      TreeCopy copy = new TreeCopy(recursive, replace, new CopyProgress(progress));
      (view.damaged() ? copy.passingOverDamage() : copy).copy(source, wanted);
    } catch (NoSuchFileException e) {
      boolean marked = from.startsWith(MARK) || to.startsWith(MARK);
      throw marked || !e.getFile().equals(from) ? e : notMarked(e);
    }
  }

  private static Path onVolume(FileSystem files, String path) {
    return files.getPath(path.startsWith(MARK) ? path.substring(MARK.length()) : path);
  }

  private FileSystemException notMarked(NoSuchFileException cause) {
    FileSystemException told =
        new FileSystemException(
            from,
            null,
            "is not on volume "
                + target.volume()
                + "; mark what is there with "
                + MARK
                + " to copy something to it");
    told.initCause(cause);
    return told;
  }
}
