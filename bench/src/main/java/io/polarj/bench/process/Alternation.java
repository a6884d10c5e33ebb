package io.polarj.bench.process;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Lets two process trees take turns, by SIGSTOP and SIGCONT, so that changes in the machine's speed
 * affect both alike. A shell sends the signals, and resumes both trees when its input ends. They
 * therefore also continue if this process is killed. Thread-safe.
 */
@NullMarked
public final class Alternation implements AutoCloseable {
  /** Each tree gets three turns in every second, and pauses for less than any default timeout. */
  private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1) / 6;

  private static final long RESUME_SECONDS = 60;

  private static final String SIGNALLER =
      """
      trap '' HUP INT TERM
      while read -r next; do
        if [ "$next" = 0 ]; then kill -STOP $2; kill -CONT $1; else kill -STOP $1; kill -CONT $2; fi
      done
      kill -CONT $1 $2
      """;

  private final Process shell;
  private final BufferedWriter turns;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final MachineUsage[] duringTurns = {MachineUsage.NONE, MachineUsage.NONE};
  private MachineUsage atLastSwitch = MachineUsage.read();
  private int running = 1;

  public Alternation(ProcessTree first, ProcessTree second) throws IOException {
    shell =
        new ProcessBuilder("sh", "-c", SIGNALLER, "sh", words(first.pids()), words(second.pids()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    turns = shell.outputWriter();
  }

  private static String words(List<Long> pids) {
    return pids.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  /** Begins the turns. The result completes early only if they fail. */
  public Future<?> start() {
    return timer.scheduleAtFixedRate(
        () -> {
          try {
            switchTurns();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        0,
        TURN_NANOS,
        TimeUnit.NANOSECONDS);
  }

  synchronized void switchTurns() throws IOException {
    MachineUsage now = MachineUsage.read();
    duringTurns[running] = duringTurns[running].plus(now.minus(atLastSwitch));
    atLastSwitch = now;
    running = 1 - running;
    turns.write(running + "\n");
    turns.flush();
  }

  /** The machine's counts during the completed turns of tree 0 or 1. */
  public synchronized MachineUsage machineUsage(int tree) {
    return duringTurns[tree];
  }

  /** Returns when both trees run again. */
  @Override
  public void close() throws IOException {
    timer.close();
    turns.close();
    shell.onExit().orTimeout(RESUME_SECONDS, TimeUnit.SECONDS).join();
  }
}
