package io.polarj.server.console;

import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs the console's actions as {@code polarj} commands, one of each kind at a time. Each gets a
 * process of its own, so a backup cannot exhaust PolarCtrl's heap. Thread-safe.
 */
final class Actions implements AutoCloseable {
  private static final int MAX_OUTPUT_LINES = 5;

  enum State {
    RUNNING,
    SUCCEEDED,
    FAILED
  }

  /** The latest run of an action, with the last lines that it printed. */
  record Run(String action, long startedMillis, State state, List<String> output) {
    Run in(State next) {
      return new Run(action, startedMillis, next, output);
    }

    Run printed(String line) {
      return new Run(
          action,
          startedMillis,
          state,
          Stream.concat(output.stream(), Stream.of(line))
              .skip(output.size() < MAX_OUTPUT_LINES ? 0 : 1)
              .toList());
    }
  }

  private final UnaryOperator<List<String>> commandLine;
  private final Map<String, Run> runs = new HashMap<>();
  private final Map<String, Process> processes = new HashMap<>();

  Actions(UnaryOperator<List<String>> commandLine) {
    this.commandLine = commandLine;
  }

  synchronized Run start(String action, List<String> arguments) throws IOException {
    if (runs.containsKey(action) && runs.get(action).state() == State.RUNNING) {
      throw new RefusedException(
          CtrlStatus.ALREADY_EXISTS, action + " is already running; wait until it has finished");
    }
    // As in bin/polarj, a backup yields the processors to commits.
    Stream<String> prefix = arguments.getFirst().equals("backup") ? Stream.of("nice") : Stream.of();
    List<String> command = Stream.concat(prefix, commandLine.apply(arguments).stream()).toList();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Run run = new Run(action, System.currentTimeMillis(), State.RUNNING, List.of());
    processes.put(action, process);
    runs.put(action, run);
    Thread.ofPlatform().daemon().name("console-" + action).start(() -> follow(action, process));
    return run;
  }

  private void follow(String action, Process process) {
    try (BufferedReader output = process.inputReader()) {
      output
          .lines()
          .filter(line -> !line.isBlank())
          .forEach(line -> update(action, run -> run.printed(line)));
    } catch (IOException | UncheckedIOException e) {
      update(action, run -> run.printed("cannot read the command's output: " + e));
    }
    State state = process.onExit().join().exitValue() == 0 ? State.SUCCEEDED : State.FAILED;
    update(action, run -> run.in(state));
  }

  private synchronized void update(String action, UnaryOperator<Run> change) {
    runs.put(action, change.apply(runs.get(action)));
  }

  /** The newest first. */
  synchronized List<Run> runs() {
    return runs.values().stream()
        .sorted(Comparator.comparingLong(Run::startedMillis).reversed())
        .toList();
  }

  @Override
  public synchronized void close() {
    processes.values().forEach(Process::destroy);
  }
}
