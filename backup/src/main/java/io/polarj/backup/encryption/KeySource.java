package io.polarj.backup.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Where the text with the master keys comes from. Errors never quote that text or a command. */
@NullMarked
public interface KeySource {
  int MAX_BYTES = 32 << 10;

  String read() throws IOException;

  /** Names the source in messages. */
  String name();

  /** The file's group may read it, because Kubernetes shares a Secret with a pod that way. */
  record FromFile(Path path) implements KeySource {
    @Override
    public String read() throws IOException {
      if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
        throw new IOException(name() + " is not a readable file; install the key on this host");
      }
      if (Files.getPosixFilePermissions(path).stream()
          .anyMatch(
              List.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE)
                  ::contains)) {
        throw new IOException(
            name()
                + " is open to other users; run `chmod 600` on it, or mount its Secret with `defaultMode: 0440`");
      }
      try (InputStream in = Files.newInputStream(path)) {
        return new String(in.readNBytes(MAX_BYTES + 1), US_ASCII);
      }
    }

    @Override
    public String name() {
      return "backup.key.file (" + path + ")";
    }
  }

  /** The command may hold a token, so it is passed in the environment, which {@code ps} hides. */
  record FromCommand(String command, Duration limit) implements KeySource {
    /** Below the limit of a cold read, whose own error would blame the store. */
    public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(10);

    @Override
    public String read() throws IOException {
      ProcessBuilder builder = new ProcessBuilder("sh", "-c", "eval \"$POLARJ_KEY_COMMAND\"");
      builder.environment().put("POLARJ_KEY_COMMAND", command);
      Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      try (InputStream out = process.getInputStream()) {
        process.getOutputStream().close();
        if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
          throw failure("did not finish within " + limit.toSeconds() + " s");
        }
        if (process.exitValue() != 0) {
          throw failure("exited with status " + process.exitValue());
        }
        // An agent that the command has started may keep the pipe open.
        return new String(out.readNBytes(out.available()), US_ASCII);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException(name() + " was interrupted");
      } finally {
        if (process.isAlive()) {
          List<ProcessHandle> children = process.descendants().toList();
          process.destroyForcibly();
          children.forEach(ProcessHandle::destroyForcibly);
        }
      }
    }

    private IOException failure(String problem) {
      return new IOException(
          name() + " " + problem + "; run it as PolarJ's user to see its messages");
    }

    @Override
    public String name() {
      return "backup.key.command";
    }

    @Override
    public String toString() {
      return name();
    }
  }
}
