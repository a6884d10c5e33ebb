package io.polarj.sql.exec.load;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.TableVariables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/** The regular files below the directory of secure_file_priv. Relative names start there. */
public record ServerFiles(String directory) implements FileSource {
  @Override
  public InputStream open(String name) throws IOException {
    try {
      Path file = real(resolve(name));
      if (!Files.isRegularFile(file)) {
        throw SqlError.FILE_NOT_FOUND.with(name, "not a regular file");
      }
      return Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException | InvalidPathException e) {
      throw SqlError.FILE_NOT_FOUND.with(name, "no such file or directory");
    }
  }

  /** The path for a new file, in a directory that exists. */
  Path locate(String name) {
    try {
      Path written = resolve(name);
      return real(Objects.requireNonNullElse(written.getParent(), written))
          .resolve(String.valueOf(written.getFileName()));
    } catch (NoSuchFileException | InvalidPathException e) {
      throw SqlError.CANT_CREATE_FILE.with(name, "no such directory");
    } catch (IOException e) {
      throw SqlError.CANT_CREATE_FILE.with(name, e.toString());
    }
  }

  private Path resolve(String name) throws IOException {
    require(!directory.equals(TableVariables.NO_DIRECTORY));
    Path configured = Path.of(directory).toAbsolutePath().normalize();
    Path root = configured.toRealPath();
    Path written = root.resolve(name).normalize();
    // Checked before the file is accessed, so that errors reveal nothing about other directories.
    require(written.startsWith(root) || written.startsWith(configured));
    return written;
  }

  /** The path without symbolic links, which must not leave the directory. */
  private Path real(Path path) throws IOException {
    Path real = path.toRealPath();
    require(real.startsWith(Path.of(directory).toRealPath()));
    return real;
  }

  private static void require(boolean allowed) {
    if (!allowed) {
      throw new SqlException(
          SqlError.OPTION_PREVENTS_STATEMENT,
          SqlError.OPTION_PREVENTS_STATEMENT.with("--secure-file-priv").getMessage()
              + "; use a file in the directory of the setting secure.file.priv, or LOAD DATA LOCAL");
    }
  }
}
