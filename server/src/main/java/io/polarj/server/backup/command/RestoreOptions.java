package io.polarj.server.backup.command;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.backup.archive.Reach;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose what a restore returns, for a new cluster or a new instance. */
@NullMarked
public final class RestoreOptions {
  @Option(
      names = "--until",
      paramLabel = "TIME|LSN",
      description =
          "The last point to include: an LSN, a time (local unless it has an offset), or latest (default).")
  private @Nullable String until;

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description =
          "The backup to start from. On its own, restores that backup without the archive.")
  private @Nullable String backup;

  @Option(
      names = "--timeline",
      paramLabel = "ID",
      description = "The history to follow, if a restored cluster has written to the same target.")
  private @Nullable String timeline;

  @Option(
      names = "--allow-missing-cold",
      description =
          "Finish although cold objects are damaged or missing. Reading their rows then fails.")
  private boolean allowMissingCold;

  /** A plan, and the lines to print after it has run. */
  public record Choice(RestorePlan plan, List<String> remarks) {}

  public boolean anyGiven() {
    return until != null || backup != null || timeline != null || allowMissingCold;
  }

  public boolean allowMissingCold() {
    return allowMissingCold;
  }

  RestorePoint point() {
    try {
      return until == null
          ? new RestorePoint.Latest()
          : RestorePoint.parse(until, ZoneId.systemDefault());
    } catch (IllegalArgumentException e) {
      throw new StartException(e.getMessage(), e);
    }
  }

  public Choice choose(Repository repository, ClusterRecord written) throws IOException {
    RestorePoint point = point();
    Reach reach = Reach.read(repository, written, System.out::println);
    boolean backupAlone = backup != null && until == null && timeline == null;
    RestorePlan plan =
        backupAlone
            ? RestorePlan.of(reach.inventory(), backup)
            : RestorePlan.of(
                reach.inventory(),
                point,
                Optional.ofNullable(backup),
                Optional.ofNullable(timeline));
    List<String> remarks = new ArrayList<>();
    if (!backupAlone && point instanceof RestorePoint.Latest) {
      remarks.addAll(describeEnd(reach, plan));
    }
    remarks.addAll(plan.notes());
    Stream.concat(reach.inventory().damageAndLosses().stream(), reach.shortfalls().stream())
        .forEach(finding -> remarks.add("warning: " + finding));
    return new Choice(plan, remarks);
  }

  /** For a restore of the latest state. Refuses a target that is known to lack that state. */
  private List<String> describeEnd(Reach reach, RestorePlan plan) throws IOException {
    if (!reach.shortfalls().isEmpty()) {
      throw new IOException(
          "%s. Complete the target, or accept the loss with --until %d"
              .formatted(String.join("; ", reach.shortfalls()), plan.stopLsn()));
    }
    List<String> lines = new ArrayList<>(reach.describe(plan.head()));
    if (timeline == null && reach.inventory().leaves().size() > 1) {
      lines.add(
          "warning: the target has several histories, and timeline %s was active last; see `polarj backup list`, and choose another with --timeline"
              .formatted(plan.head().name()));
    }
    return lines;
  }
}
