package io.polarj.verify.loss;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.platform.disk.IoCallback;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.server.config.ClusterIdentity;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One term of a primary. It takes the volume, checks it against the {@link Ledger}, and keeps
 * writing to each chunk. In log mode it also runs a {@link SimLogWriter}. It stops at its first I/O
 * error.
 */
@NullMarked
final class SimPrimary {
  static final int CHUNK_BYTES = 512 << 10;
  private static final int SECTOR = 4096;
  private static final SwitchSettings SWITCH = new SwitchSettings(8, 400, 800, 50, 400, 20_000);

  private final SimSite site;
  private final String node;
  private final SimProcess process;
  private @Nullable SimLogWriter log;
  private int checkedChunks;
  private String phase = "looking for the volume";

  SimPrimary(SimSite site, String node, SimProcess process) {
    this.site = site;
    this.node = node;
    this.process = process;
    process.retry(this::volume, this::acquire);
  }

  private CompletableFuture<VolumeInfo> volume() {
    return site.ledger.isCreated()
        ? process.polarCtrl.findVolume(ClusterIdentity.VOLUME)
        : process
            .polarCtrl
            .createVolume(
                ClusterIdentity.VOLUME,
                (long) Ledger.CHUNKS * CHUNK_BYTES,
                CHUNK_BYTES,
                site.deployment.copies())
            .thenApply(VolumeReply::volume);
  }

  private void acquire(VolumeInfo volume) {
    phase = "fencing";
    process.retry(
        () -> process.polarCtrl.acquireWriter(volume.id(), node, true),
        granted -> {
          site.ledger.granted(granted.epoch());
          phase = "writing in epoch " + granted.epoch();
          open(volume, granted.epoch());
          if (site.deployment.usesLog()) {
            log = new SimLogWriter(site, process, granted.epoch());
          }
        });
  }

  private void open(VolumeInfo volume, long epoch) {
    process.retry(
        () ->
            PolarSwitch.open(
                process.loop,
                process.network,
                process.polarCtrl::routes,
                volume,
                epoch,
                epoch,
                SWITCH),
        device -> IntStream.range(0, Ledger.CHUNKS).forEach(chunk -> check(device, chunk)));
  }

  private void check(VolumeDevice device, int chunk) {
    MemorySegment sector = Arena.ofAuto().allocate(SECTOR, SECTOR);
    device.read(
        (long) chunk * CHUNK_BYTES,
        sector,
        unlessFailed(() -> {
          site.ledger.found(chunk, sector.get(ValueLayout.JAVA_LONG, 0));
          checkedChunks++;
          write(device, chunk, sector);
        }));
  }

  private void write(VolumeDevice device, int chunk, MemorySegment sector) {
    long value = site.scheduler.nowNanos();
    sector.set(ValueLayout.JAVA_LONG, 0, value);
    device.write(
        (long) chunk * CHUNK_BYTES,
        sector,
        unlessFailed(() -> {
          site.ledger.wrote(chunk, value);
          process.later(() -> write(device, chunk, sector));
        }));
  }

  private IoCallback unlessFailed(Runnable next) {
    return error -> process.loop.execute(error == null ? next : this::stop);
  }

  String node() {
    return node;
  }

  boolean serves() {
    return !isStopped() && checkedChunks == Ledger.CHUNKS && (log == null || log.serves());
  }

  boolean isStopped() {
    return process.loop.dead();
  }

  void stop() {
    process.kill();
  }

  @Override
  public String toString() {
    return node + " is " + phase + (log == null ? "" : ", " + log);
  }
}
