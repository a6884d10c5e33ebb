package io.polarj.verify.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.Directories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@code polarj.seeds} {@linkplain OperatorHistory histories} from {@code polarj.seed} on,
 * {@code polarj.threads} at a time. {@code polarj.verbose} also prints the transcripts of those
 * that pass.
 */
@Tag("heavy")
@NullMarked
final class OperatorHistoryTest {
  private static final int CAMPAIGN = 500;

  /** Among this many consecutive seeds, one begins with several instances. */
  private static final int SLICE = 6;

  private final long first = Long.getLong("polarj.seed", 1);
  private final int seeds =
      Integer.getInteger("polarj.seeds", Boolean.getBoolean("polarj.campaign") ? CAMPAIGN : SLICE);
  private final AtomicLong next = new AtomicLong(first);
  private final Tally tally = new Tally();
  private final Map<Long, String> failures = new ConcurrentSkipListMap<>();

  @Test
  void allThatTheOperatorHasNotDeletedReadsBack() throws Exception {
    try (Workspace workspace = new Workspace();
        Transcripts transcripts = new Transcripts();
        ExecutorService threads = Executors.newCachedThreadPool()) {
      List<Future<?>> lanes = new ArrayList<>();
      for (int number = 0; number < Integer.getInteger("polarj.threads", 2); number++) {
        Estate.Lane lane = workspace.lane(number);
        lanes.add(
            threads.submit(() -> {
              for (long seed; (seed = next.getAndIncrement()) < first + seeds; ) {
                run(seed, workspace.newDirectory(), lane, transcripts);
              }
              return null;
            }));
      }
      for (Future<?> lane : lanes) {
        lane.get();
      }
    }
    System.out.println(tally);
    assertThat(failures).as("the failures by seed").isEmpty();
    if (seeds >= SLICE) {
      assertThat(tally.accepted).containsKeys("instance create", "(fell asleep)");
    }
    if (seeds >= CAMPAIGN) {
      assertThat(Step.all().stream().flatMap(step -> step.forms().stream()).flatMap(Step::features))
          .as("the commands, options and routes that the steps declare")
          .allMatch(name -> tally.accepted.containsKey(name) || tally.refused.containsKey(name));
    }
  }

  private void run(long seed, Path root, Estate.Lane lane, Transcripts transcripts)
      throws IOException {
    ByteArrayOutputStream transcript = transcripts.begin();

    try {
      List<Step> opening = seed % SLICE == 0 ? InstanceSteps.OPENING : List.of();
      assertThat(OperatorHistory.run(seed, opening, root, lane, tally))
          .as("the oracle's findings")
          .isEmpty();
    } catch (IOException
        | SQLException
        | InterruptedException
        | RuntimeException
        | AssertionError e) {
      e.printStackTrace(System.out);
      failures.put(seed, e.toString());
    }
    boolean failed = failures.containsKey(seed);
    transcripts.console.println(
        (failed || Boolean.getBoolean("polarj.verbose")
                ? transcript.toString(StandardCharsets.UTF_8).replace(root + "/", "")
                : "")
            + "seed %d %s; %d CPU seconds so far"
                .formatted(
                    seed,
                    failed ? "FAILED" : "passed",
                    ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .orElse(Duration.ZERO)
                        .toSeconds()));
    Directories.delete(root);
  }
}
