package io.polarj.bench.scale;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The measurements that the scenarios share. Not thread-safe. */
final class Operations {
  /** Precede each fault, so that there is redo to recover. */
  private static final int COMMITS = 200;

  private final ScaleCluster cluster;
  private final Figures figures;
  private final int failovers;
  private long commits;

  Operations(ScaleCluster cluster, Figures figures, int failovers) {
    this.cluster = cluster;
    this.figures = figures;
    this.failovers = failovers;
  }

  ScaleCluster cluster() {
    return cluster;
  }

  Figures figures() {
    return figures;
  }

  void createCluster() throws IOException, SQLException, InterruptedException {
    figures.time("First start", cluster::start);
    cluster.primary().createDatabase();
    cluster.execute("CREATE TABLE commits (id BIGINT PRIMARY KEY)");
  }

  /** Recovery comes first, while the redo of the load is not yet checkpointed. */
  void measureAll() throws IOException, SQLException, InterruptedException {
    memory();
    recovery();
    failover();
    figures.time("Adding a replica", () -> cluster.command("reader", "add"));
    figures.time(
        "Backup",
        () ->
            cluster.command(
                "backup", "create", "--rate=0", "--to=" + cluster.root().resolve("backup")));
    figures.time("Stop", () -> cluster.command("down"));
    figures.time("Check", () -> cluster.command("check"));
    figures.time("Start", cluster::start);
  }

  void memory() throws IOException, InterruptedException {
    for (String role : List.of("primary", "replica")) {
      heap(role, cluster.node(role));
    }
    heap("ChunkServer", cluster.chunkServer());
    long resident = 0;
    for (ProcessHandle process : cluster.processes()) {
      resident += cluster.probe(process).residentBytes();
    }
    figures.putBytes("Resident memory of all processes", resident);
    figures.putBytes(
        "Disk space", cluster.probe(cluster.chunkServer()).allocatedBytes(cluster.data()));
  }

  private void heap(String role, ProcessHandle process) throws IOException, InterruptedException {
    figures.putBytes(
        "Live heap of a " + role,
        cluster.probe(process).liveHeap().values().stream().mapToLong(Long::longValue).sum());
  }

  void recovery() throws IOException, SQLException, InterruptedException {
    commitRows();
    cluster.kill();
    figures.time(
        "Start after a crash",
        () -> {
          cluster.start();
          awaitCommit();
        });
    cluster.expect(commits, "SELECT COUNT(*) FROM commits");
  }

  /** The median time from SIGKILL of the primary to the next commit. */
  void failover() throws IOException, SQLException, InterruptedException {
    double[] seconds = new double[failovers];
    for (int round = 0; round < failovers; round++) {
      ProcessHandle primary = cluster.node("primary");
      commitRows();
      primary.destroyForcibly();
      seconds[round] = Figures.seconds(this::awaitCommit);
      cluster.expect(commits, "SELECT COUNT(*) FROM commits");
      ScaleCluster.await(() -> cluster.node("replica"));
    }
    Arrays.sort(seconds);
    figures.put("Failover, s", seconds[failovers / 2]);
  }

  private void commitRows() throws SQLException {
    cluster.execute(IntStream.range(0, COMMITS).mapToObj(_ -> nextCommit()).toArray(String[]::new));
  }

  private void awaitCommit() throws IOException, SQLException, InterruptedException {
    String sql = nextCommit();
    ScaleCluster.await(() -> cluster.execute(sql));
  }

  private String nextCommit() {
    return "REPLACE INTO commits VALUES (" + ++commits + ")";
  }
}
