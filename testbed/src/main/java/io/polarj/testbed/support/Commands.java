package io.polarj.testbed.support;

import io.polarj.server.config.StartException;
import java.io.PrintWriter;
import java.io.Writer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/** Runs {@code polarj} commands in this process, which saves the start of a JVM. */
@NullMarked
public final class Commands {
  private Commands() {}

  /**
   * Returns the exit code, or throws the {@link StartException} with which the command has failed.
   * Discards what the command prints through picocli.
   */
  public static int run(Object command, String... arguments) {
    CommandLine line = new CommandLine(command).setOut(new PrintWriter(Writer.nullWriter()));
    try {
      return new CommandLine.RunLast().execute(line.parseArgs(arguments));
    } catch (CommandLine.ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
