package io.polarj.bench.compare;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The latest run of each server and load, in the order of their first runs. With a file, servers
 * can be measured by separate commands, and still appear in one report. Not thread-safe.
 */
@NullMarked
final class CostLog {
  private final ObjectMapper json =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  private final Optional<Path> file;
  private final List<Cost> costs = new ArrayList<>();

  CostLog(Optional<Path> file) throws IOException {
    this.file = file;
    if (file.isPresent() && Files.exists(file.get())) {
      try {
        costs.addAll(List.of(json.readValue(file.get().toFile(), Cost[].class)));
      } catch (IOException e) {
        throw new IOException(
            file.get() + " has no results of this command. Name another file with --results.", e);
      }
    }
  }

  List<Cost> costs() {
    return costs;
  }

  void addAll(List<Cost> runs) throws IOException {
    for (Cost run : runs) {
      if (costs.stream().anyMatch(earlier -> repeats(run, earlier))) {
        costs.replaceAll(earlier -> repeats(run, earlier) ? run : earlier);
      } else {
        costs.add(run);
      }
    }
    if (file.isPresent()) {
      Files.write(file.get(), json.writeValueAsBytes(costs));
    }
  }

  private static boolean repeats(Cost run, Cost earlier) {
    return run.server().equals(earlier.server())
        && run.load().equals(earlier.load())
        && run.pairedWith().equals(earlier.pairedWith());
  }
}
