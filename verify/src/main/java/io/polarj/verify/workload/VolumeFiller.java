package io.polarj.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.ThreeHosts;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Waits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Grows the volume by a chunk at a time, and adds as much data. The volume therefore gets ever
 * fuller, until the primary grows it too. One growth runs at a time.
 */
@NullMarked
final class VolumeFiller implements Workload {
  static final int CHUNK_BYTES = 8 << 20;

  private static final int ROW_BYTES = 256 << 10;
  private static final int DIGITS = 8;
  private static final String VOLUMES = "/v1/volumes";

  private final ThreeHosts hosts;
  private final String password;
  private @Nullable CompletableFuture<Void> growth;
  private volatile int rows;

  VolumeFiller(ThreeHosts hosts) {
    this.hosts = hosts;
    password = hosts.site().rootPassword();
    SqlPort primary = new SqlPort(hosts.site().hosts().getFirst().address(), Site.PORT, password);
    primary.execute("CREATE DATABASE IF NOT EXISTS trial");
    primary.execute(
        "CREATE TABLE IF NOT EXISTS trial.filler (id INT PRIMARY KEY, b LONGBLOB NOT NULL)");
  }

  /** Both steps are repeated after errors. Growth may have to wait until all hosts are back. */
  @Override
  public void beforeFaults(Round round) {
    if (round.has(Fault.GROWTH)) {
      SiteHost via = hosts.bystanders().getFirst();
      SqlPort proxy = new SqlPort(via.address(), Site.PROXY_PORT, password);
      growth =
          CompletableFuture.allOf(
              inBackground(() -> grow(via.data())), inBackground(() -> fill(proxy)));
    }
  }

  /** The new chunk must become healthy too. */
  @Override
  public void awaitProgress() {
    if (growth != null) {
      growth.join();
      growth = null;
      hosts.site().awaitHealthy(hosts.bystanders().getFirst());
    }
  }

  private static CompletableFuture<Void> inBackground(Runnable work) {
    return CompletableFuture.runAsync(work, task -> Thread.ofPlatform().daemon().start(task));
  }

  private static void grow(Path data) {
    try (CtlClient ctrl = CtlClient.local(data)) {
      long target =
          Waits.retry("PolarCtrl does not answer", () -> volume(ctrl).path("targetBytes").asLong())
              + CHUNK_BYTES;
      Waits.retry("the volume does not grow", () -> growTo(target, ctrl));
    }
  }

  private static void growTo(long bytes, CtlClient ctrl) {
    JsonNode volume = volume(ctrl);
    if (volume.path("targetBytes").asLong() < bytes) {
      ctrl.post(VOLUMES + "/" + ClusterIdentity.VOLUME + "/grow", Map.of("sizeBytes", bytes));
    }
    if (volume.path("sizeBytes").asLong() < bytes) {
      throw new StartException("it is still " + volume);
    }
  }

  private static JsonNode volume(CtlClient ctrl) {
    return ctrl.get(VOLUMES)
        .valueStream()
        .filter(volume -> volume.path("name").asText().equals(ClusterIdentity.VOLUME))
        .findAny()
        .orElseThrow(() -> new StartException("PolarCtrl does not list the volume"));
  }

  private void fill(SqlPort port) {
    int end = rows + CHUNK_BYTES / ROW_BYTES;
    for (int id = rows; id < end; id++) {
      String insert =
          "INSERT IGNORE INTO trial.filler VALUES (%1$d, REPEAT(LPAD(%1$d, %2$d, 0), %3$d))"
              .formatted(id, DIGITS, ROW_BYTES / DIGITS);
      port.execute(insert);
    }
    rows = end;
  }

  /** Requires exactly the rows that were inserted. */
  void check(SqlPort port) {
    check(port.retry(VolumeFiller::checksums), rows);
  }

  private static Map<Integer, Long> checksums(Statement statement) throws SQLException {
    Map<Integer, Long> checksums = new HashMap<>();
    try (ResultSet found = statement.executeQuery("SELECT id, CRC32(b) FROM trial.filler")) {
      while (found.next()) {
        checksums.put(found.getInt(1), found.getLong(2));
      }
    }
    return checksums;
  }

  static void check(Map<Integer, Long> checksums, int rows) {
    for (int id = 0; id < rows; id++) {
      CRC32 expected = new CRC32();
      String digits = ("%0" + DIGITS + "d").formatted(id);
      expected.update(digits.repeat(ROW_BYTES / DIGITS).getBytes(StandardCharsets.US_ASCII));
      if (checksums.getOrDefault(id, -1L) != expected.getValue()) {
        throw new StartException("row " + id + " of trial.filler is missing or damaged");
      }
    }
    if (checksums.size() > rows) {
      throw new StartException("trial.filler has rows that no client inserted");
    }
  }
}
