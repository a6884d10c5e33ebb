package io.polarj.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class AlternationTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private static List<Long> stopped(ProcessTree... trees) throws IOException {
    List<Long> stopped = new ArrayList<>();
    for (ProcessTree tree : trees) {
      for (long pid : tree.pids()) {
        if (Files.readString(Path.of("/proc/" + pid + "/stat")).contains(") T ")) {
          stopped.add(pid);
        }
      }
    }
    return stopped;
  }

  @Test
  void oneWholeTreeIsStoppedAtATimeAndBothContinueAfterwards() throws IOException {
    Process parent = new ProcessBuilder("sh", "-c", "cat; true").start();
    Process single = new ProcessBuilder("cat").start();
    await().atMost(LIMIT).until(() -> parent.children().count() == 1);
    ProcessTree first = ProcessTree.of(List.of(parent.toHandle()));
    ProcessTree second = ProcessTree.of(List.of(single.toHandle()));
    try {
      assertThat(first.pids()).hasSize(2);
      try (Alternation alternation = new Alternation(first, second)) {
        for (ProcessTree waiting : List.of(second, first, second)) {
          alternation.switchTurns();
          await().atMost(LIMIT).until(() -> stopped(first, second).equals(waiting.pids()));
        }
      }
      assertThat(stopped(first, second)).isEmpty();
    } finally {
      first.processes().forEach(ProcessHandle::destroyForcibly);
      single.destroyForcibly();
    }
  }
}
