package io.polarj.verify.mutants;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The findings about one sample, in a file from which an interrupted run resumes. Thread-safe. */
@NullMarked
final class Journal {
  private final Path file;
  private final Set<Integer> survivors = new HashSet<>();
  private final Set<Integer> reached = new HashSet<>();
  private final Set<String> finished = new HashSet<>();
  private final Set<String> failing = new TreeSet<>();

  Journal(Path file, int mutants) throws IOException {
    this.file = file;
    IntStream.range(0, mutants).forEach(survivors::add);
    if (Files.exists(file)) {
      Files.readAllLines(file).forEach(this::apply);
    }
  }

  synchronized Set<Integer> survivors() {
    return Set.copyOf(survivors);
  }

  synchronized boolean isReached(int mutant) {
    return reached.contains(mutant);
  }

  synchronized boolean isFinished(String testClass) {
    return finished.contains(testClass);
  }

  /** The methods that cannot detect anything, because they fail without mutants too. */
  synchronized Set<String> failing() {
    return new TreeSet<>(failing);
  }

  synchronized void reached(Set<Integer> mutants, String method) throws IOException {
    for (int mutant : mutants) {
      if (!reached.contains(mutant)) {
        append("reached " + mutant + " " + method);
      }
    }
  }

  void detected(int mutant, String method) throws IOException {
    append("detected " + mutant + " " + method);
  }

  void failsWithoutMutants(String method) throws IOException {
    append("failing " + method);
  }

  void finished(String testClass) throws IOException {
    append("finished " + testClass);
  }

  private synchronized void append(String line) throws IOException {
    Files.writeString(file, line + "\n", CREATE, APPEND);
    apply(line);
  }

  private void apply(String line) {
    String[] words = line.split(" ", -1);
    switch (words[0]) {
      case "reached" -> reached.add(Integer.parseInt(words[1]));
      case "detected" -> survivors.remove(Integer.parseInt(words[1]));
      case "failing" -> failing.add(words[1]);
      case "finished" -> finished.add(words[1]);
      default -> throw new IllegalStateException(file + " is damaged; delete it: " + line);
    }
  }
}
