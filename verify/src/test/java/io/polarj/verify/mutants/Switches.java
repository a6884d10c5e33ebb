package io.polarj.verify.mutants;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * One byte for each mutant of a sample, in a mapped file. The search enables mutants in it, and the
 * mutated code marks those that it reaches, so the marks outlive a JVM that hangs or dies.
 */
@NullMarked
public final class Switches {
  /** The environment variable that names the file. A test's child JVMs inherit it. */
  static final String FILE = "POLARJ_MUTANTS";

  static final int MAX_MUTANTS = 4096;

  private static final byte OFF = 0;
  private static final byte ON = 1;
  private static final byte REACHED = 2;

  private final ByteBuffer states;

  Switches(Path file) {
    try (FileChannel channel = FileChannel.open(file, CREATE, READ, WRITE)) {
      states = channel.map(FileChannel.MapMode.READ_WRITE, 0, MAX_MUTANTS);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot map " + file, e);
    }
  }

  private static final class OfThisJvm {
    static final ByteBuffer STATES = new Switches(Path.of(System.getenv(FILE))).states;
  }

  /** Called by the mutated classes. */
  public static boolean isOn(int mutant) {
    byte state = OfThisJvm.STATES.get(mutant);
    if (state == ON) {
      OfThisJvm.STATES.put(mutant, REACHED);
    }
    return state != OFF;
  }

  void enableOnly(Set<Integer> mutants) {
    for (int mutant = 0; mutant < MAX_MUTANTS; mutant++) {
      states.put(mutant, mutants.contains(mutant) ? ON : OFF);
    }
  }

  Set<Integer> reached() {
    return IntStream.range(0, MAX_MUTANTS)
        .filter(mutant -> states.get(mutant) == REACHED)
        .boxed()
        .collect(Collectors.toSet());
  }
}
