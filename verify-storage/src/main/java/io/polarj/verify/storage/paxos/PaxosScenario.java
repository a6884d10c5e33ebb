package io.polarj.verify.storage.paxos;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.MkfsOptions;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.verify.storage.fault.CrashPoint;
import io.polarj.verify.storage.history.Violation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Simulates hosts that compete to mount one volume read-write. Every new owner must find exactly
 * what was acknowledged to its predecessors. The same seed gives the same run.
 */
public final class PaxosScenario {
  static final long VOLUME_ID = 77;
  private static final long MILLI = 1_000_000L;
  private static final long TIMEOUT_MILLIS = 60_000;
  private static final long DOWN_MILLIS = 30;

  /**
   * Large enough that every owner finds never-used blocks. Waiting for quarantined blocks uses a
   * monitor that the scheduler does not control.
   */
  private static final long VOLUME_BYTES = 128L << 30;

  private final long seed;
  private final PaxosOptions options;
  private final RandomStream random;
  private final SimScheduler scheduler;
  private final SharedVolume volume;
  private final ExpectedFiles truth = new ExpectedFiles();
  private final List<PaxosHost> hosts = new ArrayList<>();
  private final SimLoop nemesis;
  private final NavigableMap<Long, String> ownersByTerm = new TreeMap<>();
  private long lastEpoch;
  private long values;
  private long requests;
  private int busy;
  private int duplicateIds;
  private int kills;
  private int pauses;
  private int partitions;
  private int readerChecks;
  private Violation violation;

  private PaxosScenario(long seed, PaxosOptions options) {
    this.seed = seed;
    this.options = options;
    this.random = new RandomStream(seed);
    this.scheduler = new SimScheduler(seed);
    this.volume =
        new SharedVolume(
            VOLUME_BYTES, scheduler, random.split("volume"), options.chunksAcceptOldEpochs());
    this.nemesis = scheduler.newLoop("nemesis", 0);
    int count = options.injectsFaults() ? 2 + random.nextInt(3) : 2;
    for (int h = 0; h < count; h++) {
      boolean duplicateId = h > 1 && random.chance(0.3);
      hosts.add(host(duplicateId ? 1 : h + 1, "host" + h));
    }
  }

  private PaxosHost host(int id, String name) {
    return new PaxosHost(
        this, scheduler, volume, truth, new HostIdentity(id, name), random.split(name));
  }

  static PaxosReport run(long seed) {
    return run(seed, PaxosOptions.DEFAULT);
  }

  /** Runs the scenario. Failures of the system under test are reported, never thrown. */
  public static PaxosReport run(long seed, PaxosOptions options) {
    return CompletableFuture.supplyAsync(() -> simulate(seed, options), Thread::startVirtualThread)
        .join();
  }

  private static PaxosReport simulate(long seed, PaxosOptions options) {
    PaxosScenario scenario = new PaxosScenario(seed, options);
    String broken = null;
    try {
      scenario.play();
    } catch (Violation invariant) {
      broken = invariant.getMessage();
    } catch (RuntimeException crash) {
      Throwable cause = crash.getCause() == null ? crash : crash.getCause();
      StackTraceElement[] trace = cause.getStackTrace();
      broken =
          cause instanceof Violation invariant
              ? invariant.getMessage()
              : "crash: " + cause + (trace.length > 0 ? " at " + trace[0] : "");
    } finally {
      scenario.hosts.forEach(PaxosHost::kill);
    }
    return scenario.report(broken);
  }

  private void play() {
    format();
    hosts.forEach(PaxosHost::start);
    if (options.injectsFaults()) {
      nemesis.schedule(500 * MILLI, this::inject);
    }
    if (options.crash().request() > 0) {
      hosts.getFirst().dieAtRequest(options.crash().request(), this::crash);
    }
    advance(options.chaosMillis());
    requests = hosts.getFirst().requests();
    hosts.forEach(host -> host.partitioned(false));
    hosts.forEach(PaxosHost::stop);
    advance(8_000);
    hosts.forEach(PaxosHost::kill);
    PaxosHost last = host(9, "last");
    hosts.add(last);
    int before = ownersByTerm.size();
    last.start();
    long deadline = scheduler.nowNanos() + TIMEOUT_MILLIS * MILLI;
    while (ownersByTerm.size() == before) {
      if (scheduler.nowNanos() > deadline) {
        throw new Violation("liveness", "no host acquires the volume after healing");
      }
      advance(100);
    }
    advance(2_000); // lets it mount and check the files
    last.stop();
    advance(3_000);
    checkReader();
  }

  private void format() {
    runWithoutLock(
        "mkfs",
        disk -> Mkfs.run(disk, new MkfsOptions(16384, 128 << 10, 256, false), VOLUME_ID, 0));
    advance(5_000);
  }

  private interface Work {
    void on(HostDisk disk) throws IOException;
  }

  /** Starts a task that accesses the volume without the lock. */
  private void runWithoutLock(String who, Work work) {
    HostDisk disk = new HostDisk(volume, nemesis, random.split(who), new RequestAlarm());
    HostThread thread =
        new HostThread(
            who,
            () -> {
              try {
                work.on(disk);
              } catch (IOException e) {
                throw new Violation("operations succeed", who + ": " + e);
              }
            });
    disk.blockingFor(thread);
    nemesis.execute(thread::resume);
  }

  private void advance(long millis) {
    scheduler.runUntil(scheduler.nowNanos() + millis * MILLI);
    if (violation != null) {
      throw violation;
    }
  }

  private void inject() {
    PaxosHost host = hosts.get(random.nextInt(hosts.size()));
    switch (random.nextInt(5)) {
      case 0 -> died(host);
      case 1 -> host.dieAtRequest(1 + random.nextInt(40), () -> died(host));
      case 2 -> {
        pauses++;
        host.pause((100 + random.nextInt(4_000)) * MILLI);
      }
      case 3 -> {
        partitions++;
        host.partitioned(true);
        nemesis.schedule(random.nextLong(3_000) * MILLI, () -> host.partitioned(false));
      }
      default -> {} // no fault this time
    }
    if (scheduler.nowNanos() < (options.chaosMillis() + 5_000) * MILLI) {
      nemesis.schedule((100 + random.nextLong(1_500)) * MILLI, this::inject);
    }
  }

  /** Kills a host and restarts it later. */
  private void died(PaxosHost host) {
    if (host.alive()) {
      kills++;
      host.kill();
      nemesis.schedule(random.nextLong(3_000) * MILLI, host::start);
    }
  }

  /** Injects the crash specified in the options. */
  private void crash() {
    PaxosHost first = hosts.getFirst();
    CrashPoint point = options.crash();
    if (!point.all()) {
      kill(first, WriteOutcome.WHOLE);
    } else {
      for (PaxosHost host : hosts) {
        kill(host, WriteOutcome.IN_PART);
      }
      nemesis.schedule(
          DOWN_MILLIS * MILLI,
          () -> {
            hosts.forEach(PaxosHost::start);
            if (point.again() > 0) {
              first.dieAtRequest(point.again(), () -> kill(first, WriteOutcome.WHOLE));
            }
          });
    }
    runWithoutLock("reader after the crash", this::look);
  }

  private void kill(PaxosHost host, WriteOutcome ofWrites) {
    kills++;
    host.kill(ofWrites);
  }

  /**
   * Checks that a read-only mount sees a state that is never undone, unless an owner has
   * intervened.
   */
  private void look(HostDisk disk) throws IOException {
    long version = truth.version();
    NavigableMap<String, long[]> seen = PaxosHost.seenBy(disk, nemesis.clock());
    if (truth.version() == version) {
      readerChecks++;
      truth.seen(seen, "a reader after the crash");
    }
  }

  void owns(HostIdentity host, VolumeLock lock) {
    String before = ownersByTerm.put(lock.term(), host.name());
    if (before != null) {
      broken("one owner per term", before + " and " + host.name() + " own term " + lock.term());
    }
    if (lock.epoch() <= lastEpoch && ownersByTerm.lastKey() == lock.term()) {
      broken("epochs rise with the owners", lock.epoch() + " after " + lastEpoch);
    }
    lastEpoch = Math.max(lastEpoch, lock.epoch());
  }

  void refused(Throwable error) {
    if (PaxosHost.isDuplicateIdError(error)) {
      duplicateIds++;
    } else if (PaxosHost.isOwnedError(error)) {
      busy++;
    }
  }

  /** Called when an owner's work has failed. */
  void ended(PfsException refusal) {
    if (refusal.errno() != Errno.ESTALE && refusal.errno() != Errno.EIO) {
      broken("operations succeed", refusal.getMessage());
    }
  }

  long nextValue() {
    return ++values;
  }

  private void broken(String invariant, String detail) {
    if (violation == null) {
      violation = new Violation(invariant, detail);
    }
  }

  /** Checks that a read-only mount of the idle volume sees the last owner's state (F2). */
  private void checkReader() {
    boolean[] checked = new boolean[1];
    runWithoutLock(
        "reader",
        disk -> {
          truth.found(PaxosHost.seenBy(disk, nemesis.clock()), this, "the reader");
          checked[0] = true;
        });
    advance(10_000);
    if (!checked[0]) {
      broken("liveness", "a reader cannot mount the idle volume");
    }
  }

  private PaxosReport report(String broken) {
    return new PaxosReport(
        seed,
        broken,
        scheduler.traceHash(),
        scheduler.nowNanos() / MILLI,
        scheduler.delivered(),
        truth.acknowledged(),
        truth.interruptedOperations(),
        ownersByTerm.size(),
        busy,
        duplicateIds,
        volume.refused(),
        kills,
        pauses,
        partitions,
        volume.torn(),
        readerChecks,
        requests);
  }
}
