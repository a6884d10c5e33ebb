package io.polarj.verify.storage.fault;

import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;

/**
 * A simulated host with one program, a disk and optionally a separate log disk. Only the disk
 * contents survive a crash.
 */
public final class SimHost {
  private final int id;
  private final SimScheduler scheduler;
  private final SimFabric fabric;
  private final RandomStream random;
  private final long diskBytes;
  private final long logBytes;
  private final long slowestNanos;
  private final Program program;
  private int drift;
  private SimDiskImage image;
  private SimDiskImage logImage;
  private int incarnations;
  private boolean diskFailed;
  private Incarnation incarnation;

  /** The software that runs on a host. */
  public interface Program {
    /** Starts a new incarnation. Called on its loop. */
    void boot(Incarnation incarnation);

    /** Ends the incarnation. None of its code may run afterward. */
    void died();

    /** Returns whether the host is a leader, which faults target more often. */
    default boolean leads() {
      return false;
    }

    /** Returns the disk range in which the fault model allows stray writes. */
    default long[] strayArea() {
      return new long[] {0, 0};
    }
  }

  /** The resources of a host from one start to the next crash. */
  public record Incarnation(
      int number,
      SimLoop loop,
      SimDisk disk,
      SimDisk log,
      SimNetwork network,
      RandomStream random) {}

  /**
   * Creates a host.
   *
   * @param logBytes the size of the log disk, or 0 for none
   * @param slowestNanos the upper bound of the mean disk latency, which is drawn at each start
   */
  public SimHost(
      int id,
      SimScheduler scheduler,
      SimFabric fabric,
      RandomStream random,
      long diskBytes,
      long logBytes,
      long slowestNanos,
      Program program) {
    this.id = id;
    this.scheduler = scheduler;
    this.fabric = fabric;
    this.random = random;
    this.diskBytes = diskBytes;
    this.logBytes = logBytes;
    this.slowestNanos = slowestNanos;
    this.program = program;
    newDisks("image");
    this.drift = random.nextInt(41) - 20;
  }

  private void newDisks(String name) {
    image = new SimDiskImage(diskBytes, random.split(name));
    logImage = logBytes == 0 ? null : new SimDiskImage(logBytes, random.split("log" + name));
  }

  public static Address address(int host) {
    return new Address("node" + host, 1);
  }

  public int id() {
    return id;
  }

  public Address address() {
    return address(id);
  }

  public SimDiskImage image() {
    return image;
  }

  /** Returns the log disk, or the only disk. Crash points count its requests. */
  public SimDiskImage logImage() {
    return logImage == null ? image : logImage;
  }

  boolean leads() {
    return incarnation != null && program.leads();
  }

  /** Returns null while the host is down. */
  public SimLoop loop() {
    return incarnation == null ? null : incarnation.loop;
  }

  /** Returns null while the host is down. */
  public SimDisk disk() {
    return incarnation == null ? null : incarnation.disk;
  }

  public boolean running() {
    return incarnation != null;
  }

  /** Returns whether a disk failure was injected since the last start, so the program may stop. */
  public boolean diskFailed() {
    return diskFailed;
  }

  public void start() {
    incarnations++;
    diskFailed = false;
    SimLoop loop = scheduler.newLoop("node" + id + "#" + incarnations, drift);
    RandomStream own = random.split("life" + incarnations);
    SimDisk disk = new SimDisk(image, loop, own.split("disk"));
    disk.latency(50_000 + own.nextLong(slowestNanos));
    SimDisk log = logImage == null ? null : new SimDisk(logImage, loop, own.split("log"));
    if (log != null) {
      log.latency(50_000 + own.nextLong(slowestNanos));
    }
    Incarnation begun =
        new Incarnation(incarnations, loop, disk, log, fabric.network(loop, address(id)), own);
    incarnation = begun;
    loop.execute(() -> program.boot(begun));
  }

  /** Simulates a power failure, which loses some or all unflushed writes. */
  public void crash() {
    end();
    image.crash();
    if (logImage != null) {
      logImage.crash();
    }
  }

  /** Kills the process. The disk keeps the writes that it received. */
  public void kill() {
    end();
    image.kill();
    if (logImage != null) {
      logImage.kill();
    }
  }

  private void end() {
    incarnation.loop.kill();
    incarnation.network.close();
    program.died();
    incarnation = null;
  }

  public void pause(long nanos) {
    incarnation.loop.pause(nanos);
  }

  /** Changes the clock rate, also for later incarnations. */
  public void drift(int permille) {
    drift = permille;
    if (incarnation != null) {
      incarnation.loop.drift(permille);
    }
  }

  /** Fails every disk request until the next start. */
  public void failDisk() {
    diskFailed = true;
    incarnation.disk.failing(true);
    if (incarnation.log != null) {
      incarnation.log.failing(true);
    }
  }

  /** Fails the next flush only. */
  public void failFlush() {
    diskFailed = true;
    (incarnation.log == null ? incarnation.disk : incarnation.log).failFlushes(1);
  }

  /** Loses or misdirects writes with the given probabilities until the next start. */
  public void strayWrites(double lost, double misdirected) {
    long[] area = program.strayArea();
    incarnation.disk.strayWrites(area[0], area[1], lost, misdirected);
  }

  /** Cuts the power after the given number of further disk requests. */
  public void crashAfter(long requests, Runnable then) {
    int number = incarnations;
    SimDiskImage counted = logImage == null ? image : logImage;
    counted.alarm(
        counted.requests() + requests,
        () -> {
          if (incarnation != null && incarnations == number) {
            crash();
            then.run();
          }
        });
  }

  /** Cancels all active and scheduled disk faults. */
  void calm() {
    (logImage == null ? image : logImage).alarm(-1, () -> {});
    incarnation.disk.strayWrites(0, 0, 0, 0);
    incarnation.disk.latency(200_000);
  }

  /** Replaces the disk with an empty one. */
  public void wipe() {
    if (running()) {
      crash();
    }
    newDisks("image" + incarnations);
  }
}
