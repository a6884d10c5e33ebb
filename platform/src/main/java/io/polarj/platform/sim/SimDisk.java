package io.polarj.platform.sim;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.HostSpace;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated disk, opened by one incarnation of a node. Requests take a random time and complete
 * in any order. A write reaches the image when it is submitted, so one in flight at a crash is
 * unsynced like one completed since the last flush.
 */
public final class SimDisk implements BlockDevice {
  private final SimDiskImage image;
  private final SimLoop loop;
  private final RandomStream random;
  private long latencyNanos = 100_000;
  private boolean failing;
  private boolean ignoresFlush;
  private int flushesToFail;
  private long strayFrom;
  private long strayTo;
  private double lostShare;
  private double misdirectedShare;
  private boolean closed;

  public SimDisk(SimDiskImage image, SimLoop loop, RandomStream random) {
    this.image = image;
    this.loop = loop;
    this.random = random;
  }

  /** Sets the mean latency. A request takes up to twice as long. */
  public void latency(long nanos) {
    latencyNanos = nanos;
  }

  /** Makes every request fail. */
  public void failing(boolean fails) {
    failing = fails;
  }

  /** Flushes are confirmed but make nothing durable. */
  public void ignoresFlush(boolean ignores) {
    ignoresFlush = ignores;
  }

  /** Fails the next {@code count} flushes, whose writes stay unsynced. */
  public void failFlushes(int count) {
    flushesToFail = count;
  }

  /**
   * Makes shares of the writes within the area succeed without being stored, or be stored elsewhere
   * in the area.
   */
  public void strayWrites(long from, long to, double lost, double misdirected) {
    strayFrom = from;
    strayTo = to;
    lostShare = lost;
    misdirectedShare = misdirected;
  }

  @Override
  public long size() {
    return image.size();
  }

  @Override
  public void read(long offset, ByteBuffer target, IoCallback done) {
    check(offset, target);
    int from = target.position();
    finish(
        done,
        () -> {
          ByteBuffer view = target.duplicate().position(from);
          for (long at = offset; view.hasRemaining(); at += SimDiskImage.SECTOR) {
            view.put(image.current(at / SimDiskImage.SECTOR));
          }
          target.position(target.limit());
        });
  }

  @Override
  public void write(long offset, ByteBuffer source, IoCallback done) {
    check(offset, source);
    ByteBuffer view = source.duplicate();
    List<SimDiskImage.Version> versions = new ArrayList<>(view.remaining() / SimDiskImage.SECTOR);
    long place = strayed(offset, view.remaining());
    for (long at = place; view.hasRemaining() && !failing && place >= 0; ) {
      byte[] sector = new byte[SimDiskImage.SECTOR];
      view.get(sector);
      versions.add(image.write(at / SimDiskImage.SECTOR, sector));
      at += SimDiskImage.SECTOR;
    }
    finish(
        done,
        () -> {
          versions.forEach(SimDiskImage.Version::completed);
          source.position(source.limit());
        });
  }

  @Override
  public void flush(IoCallback done) {
    if (flushesToFail > 0) {
      flushesToFail--;
      loop.deliverAfter(
          1 + random.nextLong(2 * latencyNanos),
          () -> done.completed(new IOException("the simulated disk fails to flush")));
      return;
    }
    List<SimDiskImage.Version> covered = image.completed();
    finish(
        done,
        () -> {
          if (!ignoresFlush) {
            image.sync(covered);
          }
        });
  }

  /** Behaves like a sparse file on a host that never fills up. */
  @Override
  public HostSpace hostSpace() {
    return new HostSpace("the simulated host", 0, 1L << 40);
  }

  /** Writes unsynced zeros, which expose any later use of the range. */
  @Override
  public void discard(long offset, long bytes, IoCallback done) {
    List<SimDiskImage.Version> versions = new ArrayList<>();
    for (long at = offset; at < offset + bytes; at += SimDiskImage.SECTOR) {
      versions.add(image.write(at / SimDiskImage.SECTOR, SimDiskImage.ZEROS));
    }
    finish(done, () -> versions.forEach(SimDiskImage.Version::completed));
  }

  /** The offset at which a write is stored, or -1 if it is lost. */
  private long strayed(long offset, int length) {
    boolean within = offset >= strayFrom && offset + length <= strayTo;
    if (!within || lostShare + misdirectedShare <= 0) {
      return offset;
    }
    double dice = random.nextDouble();
    if (dice < lostShare) {
      image.strayed();
      return -1;
    }
    if (dice < lostShare + misdirectedShare) {
      image.strayed();
      long places = (strayTo - strayFrom - length) / SimDiskImage.SECTOR + 1;
      return strayFrom + random.nextLong(places) * SimDiskImage.SECTOR;
    }
    return offset;
  }

  @Override
  public void close() {
    closed = true;
  }

  private void finish(IoCallback done, Runnable effect) {
    if (closed) {
      loop.execute(() -> done.completed(new IOException("the simulated disk is closed")));
      return;
    }
    long delay = 1 + random.nextLong(2 * latencyNanos);
    loop.deliverAfter(
        delay,
        () -> {
          if (failing) {
            done.completed(new IOException("the simulated disk fails"));
          } else {
            effect.run();
            image.ended();
            if (!loop.dead()) { // the alarm may have cut the power
              done.completed(null);
            }
          }
        });
  }

  private void check(long offset, ByteBuffer buffer) {
    boolean aligned =
        buffer.isDirect()
            && offset % ALIGNMENT == 0
            && buffer.remaining() % ALIGNMENT == 0
            && buffer.position() % ALIGNMENT == 0
            && buffer.alignmentOffset(0, ALIGNMENT) == 0;
    if (!aligned || offset < 0 || offset + buffer.remaining() > image.size()) {
      throw new IllegalArgumentException("misaligned or outside: " + offset + " " + buffer);
    }
  }
}
