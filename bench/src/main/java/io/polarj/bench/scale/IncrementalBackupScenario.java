package io.polarj.bench.scale;

import io.polarj.platform.disk.ByteSize;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Measures how much a backup reads after 1% of a table has changed in one range. */
@NullMarked
final class IncrementalBackupScenario {
  private static final Pattern READS =
      Pattern.compile("(?:read|copied) (\\d+ \\w+) of (?:pages|redo)");

  private IncrementalBackupScenario() {}

  static void run(Operations operations, long mebibytes)
      throws IOException, SQLException, InterruptedException {
    ScaleCluster cluster = operations.cluster();
    Figures figures = operations.figures();
    operations.createCluster();
    LargeTableScenario.load(cluster, mebibytes);
    cluster.command("down");
    Files.writeString(
        cluster.data().resolve(Settings.FILE),
        "backup.archive = " + cluster.root().resolve("backup") + "\n",
        StandardOpenOption.APPEND);
    cluster.start();
    long firstLsn = cluster.durableLsn();
    figures.time("First backup", () -> cluster.command("backup", "create", "--rate=0"));

    long rows = mebibytes * 1024;
    cluster.execute(
        "UPDATE large SET body = REVERSE(body) WHERE id >= %s AND id < %s"
            .formatted(rows / 2, rows / 2 + rows / 100));
    StringBuilder output = new StringBuilder();
    figures.time(
        "Second backup",
        () -> output.append(cluster.command("backup", "create", "--rate=0", "--quick")));
    List<Long> reads =
        READS.matcher(output).results().map(size -> ByteSize.parse(size.group(1))).toList();
    if (reads.size() != 2) {
      throw new IOException("the second backup was not incremental:\n" + output);
    }
    figures.putBytes("Pages read", reads.getFirst());
    // The backup finds the changed pages in the archived redo.
    long redoBytes = cluster.durableLsn() - firstLsn + reads.getLast();
    figures.putBytes("Redo read", redoBytes);
    figures.put(
        "Pages and redo, % of the rows' size",
        100.0 * (reads.getFirst() + redoBytes) / (mebibytes << 20));
  }
}
