package io.polarj.pfs.polarswitch.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.polarswitch.FakeChunkServers;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.VirtualLoop;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.platform.shm.Doorbell;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Simulates one client with one or more rings, successive daemons, and ChunkServers behind a slow
 * network that duplicates and reorders messages.
 */
final class RingSimulation {
  private static final long CLIENT_ID = 77;
  static final int LEFT = 0x5a;
  private static final long NOTICE_NANOS = 50_000;
  private static final long START_NANOS = 100_000;

  /** Longer than detecting a daemon's death and connecting to the next one. */
  private static final long COPY_NANOS = 300_000;

  private static final long DATA_BYTES = 1 << 20;

  final VirtualLoop time = new VirtualLoop();
  final FakeChunkServers servers;

  /** One per ring. The first carries the writes. */
  final List<RingClient> clients = new ArrayList<>();

  final RingClient client;
  final List<Daemon> daemons = new ArrayList<>();
  final List<String> broken = new ArrayList<>();

  /** The reasons for which the client abandoned live daemons. */
  final List<String> left = new ArrayList<>();

  /** The number of steps after which each daemon dies. The next daemon after these survives. */
  private final int[] stepLimits;

  /** The client's wakeup latency, which may exceed the time to detect a daemon's death. */
  private final long wakeNanos;

  private boolean clientDead;
  private boolean ticking;
  private int copies;

  RingSimulation(int rings, long seed, int... stepLimits) {
    for (int ring = 0; ring < rings; ring++) {
      long epoch = ring == 0 ? 1 : 0;
      clients.add(
          new RingClient("the test", CLIENT_ID, epoch, FakeChunkServers.VOLUME.sizeBytes()));
    }
    this.client = clients.getFirst();
    this.stepLimits = stepLimits;
    this.wakeNanos = seed % 3 * NOTICE_NANOS;
    this.servers = new FakeChunkServers(time, seed);
    servers.maxDelayNanos = 200_000;
    servers.slow = 0.2;
    servers.duplication = 0.3;
    startDaemon();
  }

  /** A daemon with its session and the client's connection to it. */
  final class Daemon implements RingClient.Daemon {
    final SimProcess process;
    final MemorySegment memory =
        Arena.ofAuto().allocate(clients.size() * RingArea.bytesFor(DATA_BYTES), RingArea.UNIT);

    /** One per ring, once the volume is open. */
    final List<ServedClient> served = new ArrayList<>();

    private PolarSwitch device;

    /** The client's mapping of the shared memory, closed on release. */
    private final Arena mapping = Arena.ofShared();

    private int copies;
    private boolean over;

    @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as missing progress.
    Daemon(int steps) {
      this.process = new SimProcess(time, servers, steps, this::died);
      process.execute(() ->
          PolarSwitch.open(
                  process,
                  process,
                  servers.routeSource(),
                  new VolumeOpener.Request(
                      FakeChunkServers.VOLUME, client.wantedEpoch(), 0, client.clientId()),
                  SwitchSettings.DEFAULT)
              .thenAccept(device -> process.live(() -> opened(device))));
    }

    private void opened(PolarSwitch made) {
      device = made;
      long each = RingArea.bytesFor(DATA_BYTES);
      for (int i = 0; i < clients.size(); i++) {
        RingArea area = RingArea.create(memory.asSlice(i * each, each), made.size());
        long epoch = i == 0 ? client.wantedEpoch() : ServedClient.READ_ONLY_RING;
        served.add(new ServedClient(made, epoch, area, this::tellClient, broken::add));
      }
      time.execute(() -> {
        if (!clientDead && !process.dead()) {
          List<RingArea> areas = mapped();
          for (int i = 0; i < areas.size(); i++) {
            long epoch = i == 0 ? client.wantedEpoch() : 0;
            clients.get(i).opened(this, areas.get(i), epoch, time.nanoTime());
          }
          tell();
        }
      });
    }

    void close() {
      served.forEach(ServedClient::close);
      device.close();
    }

    int open() {
      return served.stream().mapToInt(ServedClient::open).sum();
    }

    private List<RingArea> mapped() {
      try {
        return RingArea.split(memory.reinterpret(mapping, null));
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }

    private void died() {
      time.schedule(NOTICE_NANOS, () -> lost("it was killed"));
    }

    private void lost(String why) {
      if (!clientDead && !over) {
        clients.forEach(ring -> ring.lost(why));
        over = true;
        release();
        tell();
        time.schedule(START_NANOS, RingSimulation.this::startDaemon);
      }
    }

    private void release() {
      if (over && copies == 0) {
        mapping.close();
      }
    }

    @Override
    public void copying() {
      copies++;
    }

    @Override
    public void copied() {
      copies--;
      release();
    }

    private void tellClient(int sleeper) {
      process.step();
      time.schedule(wakeNanos, RingSimulation.this::poll);
      process.step();
    }

    @Override
    public void ring() {
      process.execute(() -> served.forEach(ServedClient::poll));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as missing progress.
    public void raise(long epoch) {
      process.execute(() ->
          served
              .getFirst()
              .raiseEpoch(epoch)
              .thenAccept(done ->
                  process.live(() ->
                      time.execute(() -> {
                        client.raised(epoch);
                        tell();
                      }))));
    }

    /** The daemon processes earlier requests before it sees the disconnect. */
    @Override
    public void abandon(String why) {
      left.add(why);
      process.execute(this::close);
      time.execute(() -> lost(why));
    }
  }

  private void startDaemon() {
    int steps =
        daemons.size() < stepLimits.length ? stepLimits[daemons.size()] : SimProcess.FOREVER;
    daemons.add(new Daemon(steps));
  }

  void poll() {
    if (!clientDead) {
      for (RingClient ring : clients) {
        while (ring.poll(time.nanoTime()) > 0) {
          tell();
        }
      }
      tell();
    }
  }

  /** Copying takes time, during which other requests proceed and daemons may die. */
  void submit(ClientRequest request) {
    long page = request.offset / RingArea.UNIT;
    RingClient ring = request.writes() ? client : clients.get((int) (page % clients.size()));
    if (ring.reserve(request)) {
      copy(request::copyIn, () -> ring.submit(request, time.nanoTime()));
    } else {
      ring.submit(request, time.nanoTime());
      time.execute(this::tell);
    }
    startTicking();
  }

  private void copy(Runnable copy, Runnable then) {
    long nanos = copies++ % 3 * COPY_NANOS / 2;
    time.schedule(
        nanos,
        () -> {
          if (!clientDead) {
            copy.run();
            then.run();
            tell();
            startTicking();
          }
        });
  }

  private void startTicking() {
    if (!ticking) {
      ticking = true;
      time.schedule(RingClient.TICK_NANOS, this::tick);
    }
  }

  private void tick() {
    ticking = false;
    if (!clientDead) {
      clients.forEach(ring -> ring.tick(time.nanoTime()));
      tell();
      if (!idle()) {
        startTicking();
      }
    }
  }

  boolean idle() {
    return clients.stream().allMatch(RingClient::idle);
  }

  private void tell() {
    clients.forEach(this::tell);
  }

  private void tell(RingClient ring) {
    for (RingClient.Completion completion : ring.takeCompletions()) {
      if (completion.read() == null) {
        completion.callback().run();
      } else {
        ClientRequest read = completion.read();
        copy(
            read::copyOut,
            () -> {
              ring.fetched(List.of(read), time.nanoTime());
              completion.callback().run();
            });
      }
    }
  }

  /** Kills the client. The daemon notices shortly afterward and releases the memory. */
  void killClient() {
    clientDead = true;
    Daemon daemon = daemons.getLast();
    time.schedule(
        NOTICE_NANOS,
        () -> {
          daemon.close();
          daemon.memory.fill((byte) LEFT);
        });
  }

  static boolean holds(MemorySegment memory, int value) {
    byte[] expected = new byte[(int) memory.byteSize()];
    Arrays.fill(expected, (byte) value);
    return memory.mismatch(MemorySegment.ofArray(expected)) < 0;
  }

  /** Writes successive versions to one offset and reads each back. The last one must survive. */
  final class Lane {
    private final long offset;
    private final int bytes;
    private final int versions;
    private final MemorySegment page;
    private int version;

    Lane(long offset, int bytes, int versions) {
      this.offset = offset;
      this.bytes = bytes;
      this.versions = versions;
      this.page = Arena.ofAuto().allocate(bytes, RingArea.UNIT);
    }

    boolean over() {
      return version > versions;
    }

    void next() {
      version++;
      if (!over()) {
        page.fill((byte) version);
        request(RingRequest.WRITE, this::readBack);
      }
    }

    private void readBack() {
      page.fill((byte) -1);
      request(
          RingRequest.READ,
          () -> {
            assertThat(holds(page, version)).as("version %d at %d", version, offset).isTrue();
            next();
          });
    }

    private void request(int kind, Runnable then) {
      submit(
          new ClientRequest(
              kind,
              offset,
              bytes,
              page,
              time.nanoTime() + 30_000_000_000L,
              error -> {
                assertThat(error).isNull();
                then.run();
              },
              (int) (offset / RingArea.UNIT % (1 + Doorbell.MAX_SLEEPERS))));
    }

    void check() {
      assertThat(over()).as("lane at %d ended, at version %d", offset, version).isTrue();
      MemorySegment stored = MemorySegment.ofArray(servers.bytes(offset, bytes));
      assertThat(holds(stored, versions)).as("the last version at %d", offset).isTrue();
    }
  }
}
