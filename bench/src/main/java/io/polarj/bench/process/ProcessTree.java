package io.polarj.bench.process;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Some processes and the descendants that they had at one moment. */
@NullMarked
public record ProcessTree(List<ProcessHandle> processes) {
  public static ProcessTree of(List<ProcessHandle> roots) {
    return new ProcessTree(
        roots.stream()
            .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
            .distinct()
            .toList());
  }

  public List<Long> pids() {
    return processes.stream().map(ProcessHandle::pid).toList();
  }

  /** The ID of a process that has ended, if there is one. */
  public Optional<Long> ended() {
    return processes.stream()
        .filter(process -> !process.isAlive())
        .map(ProcessHandle::pid)
        .findFirst();
  }
}
