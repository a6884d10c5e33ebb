package io.polarj.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class ProcessMeterTest {
  private static final long MILLI = 1_000_000;

  private static void process(Path proc, long userTicks, long systemTicks, long written)
      throws IOException {
    Files.writeString(
        proc.resolve("stat"),
        "7 (a) b) S 1 7 7 0 -1 4194304 90 0 0 0 %d %d 500 500 20 0 1 0"
            .formatted(userTicks, systemTicks));
    Files.writeString(
        proc.resolve("io"),
        "wchar: 9\nread_bytes: 512\nwrite_bytes: %d\ncancelled_write_bytes: 1\n"
            .formatted(written));
  }

  private static void thread(Path proc, int id, String name, long millis, long switches)
      throws IOException {
    Path task = Files.createDirectories(proc.resolve("task/" + id));
    Files.writeString(task.resolve("comm"), name + "\n");
    Files.writeString(task.resolve("schedstat"), millis * MILLI + " 999 " + switches + "\n");
  }

  @Test
  void threadsThatStartAndEndMeanwhileAreCounted(@TempDir Path proc) throws IOException {
    process(proc, 10, 0, 4096);
    thread(proc, 7, "mysql-1", 100, 10);
    ProcessMeter meter = new ProcessMeter(proc);
    thread(proc, 8, "C2 CompilerThre", 200, 5);
    meter.sample();
    for (String file : List.of("task/8/comm", "task/8/schedstat", "task/8")) {
      Files.delete(proc.resolve(file));
    }
    thread(proc, 7, "mysql-1", 130, 12);
    thread(proc, 9, "mysql-12", 20, 1);
    process(proc, 30, 10, 12288);

    Map<String, Long> cpu =
        Map.of("mysql", 50 * MILLI, "C2 CompilerThre", 200 * MILLI, "ended threads", 50 * MILLI);
    assertThat(meter.usage()).isEqualTo(new Usage(cpu, 8, 0, 8192));
  }

  @Test
  void aRoleIsNamedByItsCommandLine(@TempDir Path proc) throws IOException {
    process(proc, 0, 0, 0);
    thread(proc, 7, "main", 0, 0);
    Files.writeString(proc.resolve("comm"), "mysqld\n");
    Map<String, String> roles =
        Map.of(
            "java io.polarj.server.PolarJ role chunkserver --node 2", "chunkserver",
            "java io.polarj.server.PolarJ up --processes", "up",
            "/bin/mysqld --no-defaults", "mysqld");
    for (Map.Entry<String, String> role : roles.entrySet()) {
      Files.writeString(proc.resolve("cmdline"), role.getKey().replace(' ', '\0') + '\0');
      assertThat(new ProcessMeter(proc).role()).isEqualTo(role.getValue());
    }
  }

  @Test
  void theMachinesRequestsAreThoseOfWholeDisks() {
    MachineUsage usage =
        MachineUsage.parse(
            "cpu  1 2 4 8 16 32 64 128 256 512",
            List.of(
                " 254  0 vda 10 1 1 1 20 1 1 1 0 1 1 1 1 1 1 30 1",
                " 254  1 vda1 10 1 1 1 20 1 1 1 0 1 1 1 1 1 1 30 1",
                "   8  0 sda 100 1 1 1 200 1 1 1 0 1 1"),
            name -> name.length() == 3);
    assertThat(usage).isEqualTo(new MachineUsage(103, 24, 128, 110, 220, 30));
  }
}
