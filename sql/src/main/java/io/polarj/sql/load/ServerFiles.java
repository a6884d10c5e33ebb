package io.polarj.sql.load;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.variable.TableVariables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The regular files below the directory of secure_file_priv. Relative names start there. */
public record ServerFiles(String directory) implements FileSource {
  @Override
  public InputStream open(String name) throws IOException {
    require(!directory.equals(TableVariables.NO_DIRECTORY));
    try {
      Path configured = Path.of(directory).toAbsolutePath().normalize();
      Path root = configured.toRealPath();
      Path written = root.resolve(name).normalize();
      // Checked before the file is accessed, so that errors reveal nothing about other directories.
      require(written.startsWith(root) || written.startsWith(configured));
      Path file = written.toRealPath();
      require(file.startsWith(root));
      if (!Files.isRegularFile(file)) {
        throw SqlError.FILE_NOT_FOUND.with(name, "not a regular file");
      }
      return Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException | InvalidPathException e) {
      throw SqlError.FILE_NOT_FOUND.with(name, "no such file or directory");
    }
  }

  private static void require(boolean allowed) {
    if (!allowed) {
      throw new SqlException(
          SqlError.OPTION_PREVENTS_STATEMENT,
          SqlError.OPTION_PREVENTS_STATEMENT.with("--secure-file-priv").getMessage()
              + "; use LOAD DATA LOCAL, or a file in the directory of the setting secure.file.priv");
    }
  }
}
