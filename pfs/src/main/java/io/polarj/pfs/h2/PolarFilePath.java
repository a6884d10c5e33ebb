package io.polarj.pfs.h2;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.h2.api.ErrorCode;
import org.h2.message.DbException;
import org.h2.store.fs.FilePath;

/**
 * H2's view of a file on PolarFS, through the java.nio.file provider, in which the volume must be
 * mounted. H2's own file locks work between the databases of this process. Across processes, the
 * volume's single writer provides the exclusion. Thread-safe.
 */
public final class PolarFilePath extends FilePath {
  private static final String SCHEME = "pfs";

  /** Registers {@code jdbc:h2:pfs:} with H2. Call it once, before the first connection. */
  public static void register() {
    FilePath.register(new PolarFilePath());
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  /** Accepts {@code pfs://volume/path} and the short form {@code pfs:volume/path}. */
  @Override
  public PolarFilePath getPath(String path) {
    String rest = path.startsWith(SCHEME + ":") ? path.substring(SCHEME.length() + 1) : path;
    PolarFilePath result = new PolarFilePath();
    result.name = SCHEME + "://" + rest.replace('\\', '/').replaceFirst("^/+", "");
    return result;
  }

  private Path path() {
    String rest = name.substring((SCHEME + "://").length());
    int slash = rest.indexOf('/');
    String volume = slash < 0 ? rest : rest.substring(0, slash);
    try {
      return Path.of(new URI(SCHEME, volume, slash < 0 ? "/" : rest.substring(slash), null, null));
    } catch (URISyntaxException e) {
      throw DbException.get(ErrorCode.FILE_NOT_FOUND_1, e, name);
    }
  }

  private PolarFilePath of(Path path) {
    return getPath(name.substring(0, name.indexOf('/', (SCHEME + "://").length())) + path);
  }

  @FunctionalInterface
  private interface Body<T> {
    T run() throws IOException;
  }

  private <T> T orElse(int error, Body<T> body) {
    try {
      return body.run();
    } catch (IOException e) {
      throw DbException.get(error, e, e + "", name);
    }
  }

  /** Returns 0 for a missing file, as H2's own disk files do. */
  private long ofExisting(Body<Long> body) {
    return orElse(
        ErrorCode.IO_EXCEPTION_2,
        () -> {
          try {
            return body.run();
          } catch (NoSuchFileException _) {
            return 0L;
          }
        });
  }

  @Override
  public long size() {
    return ofExisting(() -> Files.size(path()));
  }

  @Override
  public void moveTo(FilePath target, boolean atomicReplace) {
    CopyOption[] options =
        atomicReplace ? new CopyOption[] {StandardCopyOption.ATOMIC_MOVE} : new CopyOption[0];
    try {
      Files.move(path(), getPath(target.name).path(), options);
    } catch (IOException e) {
      throw DbException.get(ErrorCode.FILE_RENAME_FAILED_2, e, name, target.name);
    }
  }

  /** Returns false if the file exists or its directory does not. */
  @Override
  public boolean createFile() {
    return orElse(
        ErrorCode.FILE_CREATION_FAILED_1,
        () -> {
          try {
            Files.createFile(path());
            return true;
          } catch (FileAlreadyExistsException | NoSuchFileException _) {
            return false;
          }
        });
  }

  @Override
  public boolean exists() {
    return Files.exists(path());
  }

  @Override
  public void delete() {
    orElse(ErrorCode.FILE_DELETE_FAILED_1, () -> Files.deleteIfExists(path()));
  }

  @Override
  public List<FilePath> newDirectoryStream() {
    return orElse(
        ErrorCode.IO_EXCEPTION_2,
        () -> {
          List<FilePath> entries = new ArrayList<>();
          try (DirectoryStream<Path> stream = Files.newDirectoryStream(path())) {
            stream.forEach(entry -> entries.add(of(entry)));
          } catch (NoSuchFileException _) {
            return List.of();
          }
          return entries;
        });
  }

  @Override
  public PolarFilePath toRealPath() {
    return of(path().toAbsolutePath().normalize());
  }

  @Override
  public PolarFilePath getParent() {
    Path parent = path().getParent();
    return parent == null ? null : of(parent);
  }

  @Override
  public boolean isDirectory() {
    return Files.isDirectory(path());
  }

  @Override
  public boolean isRegularFile() {
    return Files.isRegularFile(path());
  }

  @Override
  public boolean isAbsolute() {
    return true;
  }

  @Override
  public long lastModified() {
    return ofExisting(() -> Files.getLastModifiedTime(path()).toMillis());
  }

  @Override
  public boolean canWrite() {
    return Files.isWritable(path());
  }

  /** Files have no read-only flag. Only a whole mount can be read-only. */
  @Override
  public boolean setReadOnly() {
    return false;
  }

  @Override
  public void createDirectory() {
    orElse(ErrorCode.FILE_CREATION_FAILED_1, () -> Files.createDirectory(path()));
  }

  @Override
  public OutputStream newOutputStream(boolean append) throws IOException {
    makeParents();
    return super.newOutputStream(append);
  }

  /** Always creates the file next to this one, never in the host's temporary directory. */
  @Override
  public FilePath createTempFile(String suffix, boolean inTempDir) throws IOException {
    makeParents(); // H2 retries forever if the directory is missing
    return super.createTempFile(suffix, inTempDir);
  }

  private void makeParents() throws IOException {
    Path parent = path().getParent();
    if (parent != null) {
      Files.createDirectories(parent);
    }
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    Set<OpenOption> options =
        mode.equals("r")
            ? Set.of(StandardOpenOption.READ)
            : Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    return FileChannel.open(path(), options);
  }
}
