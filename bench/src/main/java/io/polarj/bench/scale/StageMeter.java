package io.polarj.bench.scale;

import io.polarj.bench.process.ProcessMeter;
import io.polarj.engine.background.Workers;
import io.polarj.testbed.site.ProcessProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.NullMarked;

/** Measures the CPU time of a node's serial stages: its single threads and its global locks. */
@NullMarked
final class StageMeter {
  /** The threads whose number grows with the clients or the cores. Linux truncates the names. */
  private static final Pattern POOLS =
      Pattern.compile(
          "mysql.*|.*-work.*|ForkJoin.*|GC Thread|G1 .*|C[12] Compiler.*|JFR .*|Attach .*");

  /** The work under this class would spread over further cores, so it is not serial. */
  private static final String WORKERS = Workers.class.getName();

  private static final Pattern COMPILERS = Pattern.compile("C[12] Compiler.*");

  /**
   * @param cpuNanos of the whole process, without the JIT compilers
   * @param stageNanos by "thread NAME" and "lock CLASS"
   */
  record Result(long cpuNanos, Map<String, Long> stageNanos) {}

  private final ProcessProbe probe;
  private final Path recording;
  private final Map<String, Long> idleInstances;
  private ProcessMeter meter;

  /** The node must be idle, so that it has no objects of statements. */
  StageMeter(ProcessProbe probe, Path recording) throws IOException, InterruptedException {
    this.probe = probe;
    this.recording = recording;
    idleInstances = probe.liveInstances();
    meter = new ProcessMeter(probe.process().pid());
  }

  /** Starts to sample the locks. */
  void record() throws IOException, InterruptedException {
    Files.deleteIfExists(recording);
    probe.jcmd(
        "JFR.start",
        "name=stages",
        "settings=none",
        "+jdk.CPUTimeSample#enabled=true",
        "+jdk.CPUTimeSample#throttle=4ms",
        "+jdk.CPUTimeSample#stackTrace=true");
  }

  /** Restarts the measurement of the threads, so that several nodes have the same interval. */
  void begin() throws IOException {
    meter = new ProcessMeter(probe.process().pid());
  }

  /** Ends the measurement of the threads. The samples of locks end with {@link #withLocks}. */
  Result threads() throws IOException {
    long cpuNanos =
        meter.usage().cpuNanos().entrySet().stream()
            .filter(thread -> !COMPILERS.matcher(thread.getKey()).matches())
            .mapToLong(Map.Entry::getValue)
            .sum();
    Map<String, Long> stages = new TreeMap<>();
    meter
        .busiestThreads()
        .forEach((name, nanos) -> {
          if (!POOLS.matcher(name).matches()) {
            stages.put("thread " + name, nanos);
          }
        });
    return new Result(cpuNanos, stages);
  }

  /**
   * A lock is global if its class has one lasting instance. Its share of samples gives its time.
   */
  Result withLocks(Result threads) throws IOException, InterruptedException {
    probe.jcmd("JFR.stop", "name=stages", "filename=" + recording);
    Map<String, Long> instances = probe.liveInstances();
    CriticalSections sections = new CriticalSections();
    Map<String, Long> locked = new HashMap<>();
    Map<String, Long> byThread = new HashMap<>();
    Map<String, Long> shared = new HashMap<>();
    long samples = 0;
    try (RecordingFile file = new RecordingFile(recording)) {
      while (file.hasMoreEvents()) {
        RecordedEvent sample = file.readEvent();
        if (sample.getEventType().getName().equals("jdk.CPUTimeSample")
            && sample.getStackTrace() != null) {
          samples++;
          List<RecordedFrame> frames = sample.getStackTrace().getFrames();
          List<RecordedFrame> serial =
              frames.stream().takeWhile(frame -> !className(frame).equals(WORKERS)).toList();
          String thread = "thread " + threadName(sample);
          byThread.merge(thread, 1L, Long::sum);
          shared.merge(thread, serial.size() < frames.size() ? 1L : 0, Long::sum);
          serial.stream()
              .filter(frame -> instances.getOrDefault(className(frame), 0L) == 1)
              .filter(frame -> idleInstances.containsKey(className(frame)))
              .filter(frame -> isLocked(frame, sections))
              .map(StageMeter::className)
              .distinct()
              .forEach(name -> locked.merge(name, 1L, Long::sum));
        }
      }
    }
    if (samples == 0) {
      throw new IOException("the flight recorder has taken no CPU-time sample; it needs Linux");
    }
    Map<String, Long> stages = new TreeMap<>(threads.stageNanos);
    shared.forEach((thread, count) ->
        stages.computeIfPresent(
            thread, (_, nanos) -> nanos - nanos * count / byThread.getOrDefault(thread, 1L)));
    for (Map.Entry<String, Long> lock : locked.entrySet()) {
      String name = lock.getKey().substring(lock.getKey().lastIndexOf('.') + 1);
      stages.put("lock " + name, threads.cpuNanos * lock.getValue() / samples);
    }
    return new Result(threads.cpuNanos, stages);
  }

  /** The recorder may have no name for a thread that has ended. */
  private static String threadName(RecordedEvent sample) {
    return Optional.ofNullable(sample.getThread())
        .map(RecordedThread::getOSName)
        .map(ProcessMeter::threadName)
        .orElse("");
  }

  private static String className(RecordedFrame frame) {
    return frame.getMethod().getType().getName();
  }

  private static boolean isLocked(RecordedFrame frame, CriticalSections sections) {
    RecordedMethod method = frame.getMethod();
    return className(frame).startsWith("io.polarj.")
        && sections.contains(
            className(frame), method.getName(), method.getDescriptor(), frame.getBytecodeIndex());
  }
}
