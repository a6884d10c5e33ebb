package io.polarj.verify.operator;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Separates the output of concurrent histories. While it is open, the standard streams of a thread,
 * and of the threads that it starts, go to that thread's transcript.
 */
@NullMarked
final class Transcripts implements AutoCloseable {
  private static final InheritableThreadLocal<@Nullable OutputStream> CURRENT =
      new InheritableThreadLocal<>();

  final PrintStream console = System.out;

  private final PrintStream errors = System.err;

  Transcripts() {
    PrintStream separated =
        new PrintStream(
            new OutputStream() {
              @Override
              public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
              }

              @Override
              public void write(byte[] bytes, int offset, int length) throws IOException {
                Objects.requireNonNullElse(CURRENT.get(), console).write(bytes, offset, length);
              }
            },
            true,
            StandardCharsets.UTF_8);
    System.setOut(separated);
    System.setErr(separated);
  }

  /** Begins a new transcript for this thread. */
  ByteArrayOutputStream begin() {
    ByteArrayOutputStream transcript = new ByteArrayOutputStream();
    CURRENT.set(transcript);
    return transcript;
  }

  @Override
  public void close() {
    System.setOut(console);
    System.setErr(errors);
  }
}
