package io.polarj.verify.operator;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The clusters and stores of one history, and all that the operator expects them to hold. */
@NullMarked
final class Estate implements AutoCloseable {
  private static final int MAX_SITES = 4;
  private static final String SETTINGS =
      """
      volume.size = 64M
      chunk.size = 64M
      disk.size = 1G
      disk.wal.size = 8M
      disk.engine = file
      lognode.size = 64M
      buffer.pool.size = 4M
      replica.buffer.pool.size = 2M
      column.cache.size = 0
      cold.cache.size = 0
      redo.file.size = 256K
      redo.age.max = 4M
      backup.archive.interval = 200ms
      failover.timeout = 0
      standby.timeout = 60s
      proxy = off
      tls.generate = never
      loop.idle = block
      """;

  /** The settings in which histories differ. */
  record Variant(int chunkServers, boolean logMode, boolean archive, boolean encrypted) {
    static final Variant PLAIN = new Variant(3, false, false, false);
  }

  final Path root;
  final Variant variant;
  final Path cold;
  final Path keys;
  final List<Path> targets;
  final List<Site> sites = new ArrayList<>();
  final List<Backup> backups = new ArrayList<>();

  /** Every state that a database has had. The archive can restore no other. */
  final List<Rows> states = new ArrayList<>(List.of(Rows.EMPTY));

  /** The operator has given up the backups that these had at that time. */
  final Set<Path> forgottenTargets = new HashSet<>();

  private final SplittableRandom random;
  private final Lane lane;
  private int createdSites;

  /** A block of ports, and a number that no concurrent history has. */
  record Lane(int port, int number) {}

  Estate(Path root, Lane lane, Variant variant, SplittableRandom random) throws IOException {
    this.root = root;
    this.lane = lane;
    this.variant = variant;
    this.random = random;
    cold = Files.createDirectory(root.resolve("cold"));
    targets = List.of(root.resolve("archive"), root.resolve("backups"));
    keys = root.resolve("keys");
    PrivateFiles.write(keys, newKey());
  }

  String newKey() {
    byte[] key = new byte[32];
    random.nextBytes(key);
    return HexFormat.of().formatHex(key) + "\n";
  }

  boolean hasRoomForSite() {
    return createdSites < MAX_SITES;
  }

  /** Creates only the settings. Each cluster has a loopback address of its own. */
  Site newSite() throws IOException {
    createdSites++;
    String host = "127.75.%d.%d".formatted(lane.number, createdSites);
    Site site = new Site(root.resolve("site" + createdSites), new Address(host, lane.port));
    configure(
        site.data,
        "mysql.host = %1$s\ninternal.host = %1$s\nctrl.http.host = %1$s\n".formatted(host));
    return site;
  }

  void configure(Path data, String more) throws IOException {
    PrivateFiles.write(
        Files.createDirectory(data).resolve(Settings.FILE),
        SETTINGS
            + "cold.target = %s\nchunkservers = %d\n".formatted(cold, variant.chunkServers)
            + (variant.logMode ? "storage.mode = log\n" : "")
            + (variant.archive ? "backup.archive = " + targets.getFirst() + "\n" : "")
            + (variant.encrypted ? "backup.key.file = " + keys + "\n" : "")
            + more);
  }

  /** Starts the first cluster, with an empty schema. */
  Site found() throws IOException, SQLException {
    Site site = newSite();
    sites.add(site);
    site.start(0, Optional.empty());
    try (Statement sql = site.statement(site.address.port())) {
      sql.execute("CREATE DATABASE " + Rows.SCHEMA);
    }
    return site;
  }

  /**
   * Lets the standbys catch up, so that their rows are known. One that needs a reseed keeps its
   * rows.
   */
  void ship() throws IOException, InterruptedException {
    for (Site standby : sites) {
      Site source = standby.source;
      if (source != null
          && source.running()
          && standby.running()
          && standby.database.rows() != source.database.rows()) {
        long lsn = source.awaitWriter().lsn();
        if (!standby
            .awaitWriter(state -> state.failed() || (state.streaming() && state.lsn() >= lsn))
            .failed()) {
          standby.database.content = standby.database.content.with(source.database.rows());
        }
      }
    }
  }

  /** Without a running cluster of that kind, the step does not apply. */
  Site anyRunning(Predicate<Site> kind) {
    return any(sites.stream().filter(Site::running).filter(kind).toList());
  }

  Site anyRunning() {
    return anyRunning(_ -> true);
  }

  /** Without a choice, the step does not apply. */
  <T> T any(Collection<T> choices) {
    Step.require(!choices.isEmpty());
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int cases) {
    return below(cases) == 0;
  }

  @Override
  public void close() {
    Stream.concat(sites.stream().filter(site -> site.source == null), sites.stream())
        .forEach(Site::stop);
  }
}
