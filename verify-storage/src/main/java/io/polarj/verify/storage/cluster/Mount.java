package io.polarj.verify.storage.cluster;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.SectorSet;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.shortcircuit.ShortCircuitDevice;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.Probe;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.verify.storage.cluster.ClusterOptions.Trait;
import io.polarj.verify.storage.fault.Completions;
import io.polarj.verify.storage.history.Operation;
import io.polarj.verify.storage.history.Violation;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A client that issues concurrent reads and writes through its own PolarSwitch. Its writes in
 * flight never overlap.
 */
final class Mount {
  static final int SECTOR = 4096;
  private static final int BLOCK_SECTORS = DiskGeometry.SECTORS_PER_BLOCK;

  /** The fraction of writes that are discards. */
  private static final double DISCARDS = 0.15;

  /** The fraction of follower reads that a refresh precedes. */
  private static final double REFRESHES = 0.25;

  /** Stretches the pauses between requests to about an election timeout. */
  private static final int IDLE_FACTOR = 50;

  static final SwitchSettings SETTINGS = new SwitchSettings(64, 150, 600, 5, 100, 12_000);

  private final long id;
  private final long epoch;
  private final SimScheduler scheduler;
  private final SimLoop loop;
  private final PolarCtrlClient polarCtrl;
  private final Network network;
  private final RandomStream random;
  private final Hotspot hotspot;
  private final List<Operation> history;
  private final Consumer<Violation> violations;
  private final boolean discards;

  /** Null unless the client reads followers. */
  private final String host;

  /** Null unless the client writes pages. */
  private final PageImages pages;

  private final List<Request> open = new ArrayList<>();
  private final int depth;
  private long thinkNanos;
  private long refreshedNanos;
  private VolumeDevice device;
  private ShortCircuitDevice.Options localDisks;
  private BooleanSupplier deposed;
  private long sequence;
  private int refused;
  private int served;
  private boolean stopped;
  private boolean fenced;

  /** The sectors around a chunk boundary that receive most requests. */
  record Hotspot(int firstSector, int sectors, int volumeSectors, double share) {
    int draw(RandomStream random, int count) {
      return random.chance(share)
          ? firstSector + random.nextInt(Math.max(1, sectors - count + 1))
          : random.nextInt(volumeSectors - count + 1);
    }
  }

  enum Event implements Probe {
    SHORT_CIRCUIT_READ
  }

  private enum Kind {
    READ,
    WRITE,
    DISCARD
  }

  private static final class Request {
    final Kind kind;
    final int first;
    final int count;
    final MemorySegment memory;
    final long[] values;
    final List<Operation> operations = new ArrayList<>();

    Request(Kind kind, int first, int count) {
      this.kind = kind;
      this.first = first;
      this.count = count;
      this.values = new long[count];
      this.memory =
          kind == Kind.DISCARD ? null : Arena.ofAuto().allocate((long) count * SECTOR, SECTOR);
    }

    boolean overlaps(int otherFirst, int otherCount) {
      return first < otherFirst + otherCount && otherFirst < first + count;
    }
  }

  Mount(
      long id,
      long epoch,
      SimScheduler scheduler,
      SimFabric fabric,
      RandomStream random,
      Hotspot hotspot,
      List<Operation> history,
      Consumer<Violation> violations,
      ClusterOptions options,
      List<ServerNode> nodes) {
    this.id = id;
    this.epoch = epoch;
    this.scheduler = scheduler;
    this.random = random;
    this.hotspot = hotspot;
    this.history = history;
    this.violations = violations;
    this.discards = options.has(Trait.DISCARDS);
    this.pages = options.has(Trait.PAGES) ? new PageImages() : null;
    this.loop = scheduler.newLoop("mount" + id, 0);
    this.network = fabric.network(loop, new Address("mount" + id, 1));
    this.host =
        options.has(Trait.FOLLOWER_READS)
            ? nodes.get(random.nextInt(nodes.size())).host().address().host()
            : null;
    this.polarCtrl = new PolarCtrlClient(loop, network, CtrlHost.ADDRESS, id << 33);
    this.depth = 1 + random.nextInt(8);
    this.thinkNanos =
        (5_000_000L + random.nextLong(40_000_000L)) * (options.has(Trait.IDLE) ? IDLE_FACTOR : 1);
  }

  /** Call it before the start. A deposed writer's short-circuit reads guarantee nothing. */
  void shortCircuit(ShortCircuitDevice.Options options, BooleanSupplier isDeposed) {
    localDisks = options;
    deposed = isDeposed;
  }

  void start(VolumeInfo volume) {
    Completions.whenDone(
        loop,
        PolarSwitch.open(loop, network, polarCtrl::routes, volume, epoch, id, SETTINGS),
        (opened, error) -> {
          if (error == null) {
            device =
                localDisks == null
                    ? opened
                    : new ShortCircuitDevice(opened, volume, loop, network, localDisks);
            device.allowFormats(FormatLevel.NEWEST);
            opened.runsOn(host);
            refreshedNanos = scheduler.nowNanos();
            loop.execute(this::think);
          } else if (!stopped) {
            loop.execute(() -> start(volume));
          }
        });
  }

  /** Stops issuing requests. Those in flight continue. */
  void stop() {
    stopped = true;
  }

  boolean idle() {
    return open.isEmpty();
  }

  /** Returns the number of successful requests. */
  int served() {
    return served;
  }

  /** Sets the maximum pause between requests. */
  void setThinkTime(long longestPauseNanos) {
    thinkNanos = longestPauseNanos;
  }

  boolean opened() {
    return device != null;
  }

  int refused() {
    return refused;
  }

  private void think() {
    if (stopped || fenced) {
      return;
    }
    if (open.size() < depth) {
      begin();
    }
    loop.schedule(1_000_000L + random.nextLong(thinkNanos), this::think);
  }

  private void begin() {
    Kind kind = random.chance(0.55) ? Kind.WRITE : Kind.READ;
    int count = 1 + random.nextInt(3);
    int first = hotspot.draw(random, count);
    if (pages != null) {
      count = PageImages.SECTORS;
      first -= first % count;
    }
    if (discards && kind == Kind.WRITE && random.chance(DISCARDS)) {
      kind = Kind.DISCARD;
      first -= first % BLOCK_SECTORS;
      count = BLOCK_SECTORS;
    }
    Request request = new Request(kind, first, count);
    if (kind != Kind.READ) {
      for (Request other : open) {
        if (other.kind != Kind.READ && other.overlaps(first, count)) {
          return;
        }
      }
      sequence++;
    }
    long[] stored = pages != null && kind == Kind.WRITE ? pages.stored(first) : null;
    BitSet unchanged = new BitSet();
    long invokedNanos = kind == Kind.READ ? readsFromNanos() : scheduler.nowNanos();
    for (int s = 0; s < count; s++) {
      long value = kind == Kind.WRITE ? id << 32 | sequence << 8 | s + 1 : 0;
      if (stored != null && s > 0 && random.chance(0.6)) {
        unchanged.set(s);
        value = stored[s];
      }
      request.values[s] = value;
      for (long at = (long) s * SECTOR; at < (s + 1L) * SECTOR && value != 0; at += 8) {
        request.memory.set(ValueLayout.JAVA_LONG, at, value);
      }
      Operation operation = new Operation(kind != Kind.READ, epoch, first + s, value, invokedNanos);
      request.operations.add(operation);
      if (!unchanged.get(s)) {
        history.add(operation);
      }
    }
    if (pages != null && kind != Kind.READ) {
      pages.changing(first, request.values);
    }
    open.add(request);
    long offset = (long) first * SECTOR;
    IoCallback done = error -> ended(request, error);
    switch (kind) {
      case READ -> read(offset, request.memory, done);
      case WRITE -> device.write(offset, request.memory, SectorSet.of(unchanged), done);
      case DISCARD -> device.discard(offset, (long) count * SECTOR, done);
    }
  }

  /** S10: a follower read is linearizable if it counts as invoked at the last refresh. */
  private long readsFromNanos() {
    if (host == null) {
      return scheduler.nowNanos();
    }
    if (random.chance(REFRESHES)) {
      refreshedNanos = scheduler.nowNanos();
      device.refresh();
    }
    return refreshedNanos;
  }

  private void read(long offset, MemorySegment target, IoCallback done) {
    if (device instanceof ShortCircuitDevice local
        && !deposed.getAsBoolean()
        && local.readLocally(offset, target)) {
      loop.reached(Event.SHORT_CIRCUIT_READ);
      loop.execute(() -> done.completed(null));
    } else if (host != null) {
      device.readAsOfRefresh(offset, target, done);
    } else {
      device.read(offset, target, done);
    }
  }

  private void ended(Request request, IOException error) {
    open.remove(request);
    if (error == null) {
      served++;
      for (int s = 0; s < request.count; s++) {
        finish(request, s);
      }
      if (pages != null && request.kind == Kind.WRITE) {
        pages.written(request.first, request.values);
      } else if (pages != null && request.kind == Kind.READ) {
        pages
            .check(request.operations.stream().mapToLong(read -> read.value).toArray())
            .ifPresent(violations);
      }
    } else if (error instanceof PfsException refusal) {
      switch (refusal.errno()) {
        case ESTALE -> fenced = true;
        case ENOSPC, EIO -> refused++;
        default -> violations.accept(new Violation("requests succeed", refusal.getMessage()));
      }
      if (refusal.errno() == Errno.ESTALE && epoch >= 2) {
        violations.accept(new Violation("S6", "the newest epoch is refused: " + refusal));
      }
    } else {
      violations.accept(new Violation("requests succeed", error.toString()));
    }
  }

  private void finish(Request request, int s) {
    Operation operation = request.operations.get(s);
    operation.returnedNanos = scheduler.nowNanos();
    if (request.kind != Kind.READ) {
      return;
    }
    operation.value = request.memory.get(ValueLayout.JAVA_LONG, (long) s * SECTOR);
    for (long at = (long) s * SECTOR; at < (s + 1L) * SECTOR; at += 8) {
      if (request.memory.get(ValueLayout.JAVA_LONG, at) != operation.value) {
        violations.accept(
            new Violation("S3 S5", "a torn or corrupt sector was read: " + operation));
        return;
      }
    }
  }
}
