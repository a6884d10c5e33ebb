package io.polarj.pfs.polarswitch.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.platform.shm.Doorbell;
import io.polarj.platform.shm.SharedMemory;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link DaemonDeviceTest} with three rings, and tests how the rings are used. */
@Tag("heavy")
@Tag("nightly")
final class MultipleRingsTest extends DaemonDeviceTest {
  private static final int RINGS = 3;

  MultipleRingsTest() {
    rings = RINGS;
  }

  private interface Step {
    void run() throws Exception;
  }

  /** Runs {@code step} on a new thread that reads through the given ring. */
  private static void onThreadOf(int ring, Step step) throws Exception {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Thread thread;
    do {
      thread = Thread.ofPlatform().unstarted(() -> run(step, done));
    } while (DaemonClient.groupOf(thread.threadId(), RINGS) != ring);
    thread.start();
    await(done);
  }

  private static void run(Step step, CompletableFuture<Void> done) {
    try {
      step.run();
      done.complete(null);
    } catch (Exception e) {
      done.completeExceptionally(e);
    }
  }

  /** Returns the shared memory of the daemons in this JVM, by file key. */
  private static Map<Object, SharedMemory.Name> sharedMemories() throws IOException {
    Map<Object, SharedMemory.Name> found = new HashMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path file : files) {
        try {
          if (Files.readSymbolicLink(file).toString().startsWith("/memfd:polarj-switch")) {
            int number = Integer.parseInt(file.getFileName().toString());
            found.put(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(),
                new SharedMemory.Name(ProcessHandle.current().pid(), number, Files.size(file)));
          }
        } catch (NoSuchFileException closedSince) {
          // The descriptor was closed after it was listed.
        }
      }
    }
    return found;
  }

  private static SharedMemory openedSince(Set<Object> others) throws IOException {
    Map<Object, SharedMemory.Name> all = sharedMemories();
    all.keySet().removeAll(others);
    assertThat(all).hasSize(1);
    return SharedMemory.open(all.values().iterator().next());
  }

  /** Returns the producer position of each request ring. */
  private static List<Long> positions(SharedMemory memory) {
    try {
      return RingArea.split(memory.segment()).stream()
          .map(area -> area.requests().producerPosition())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void readsUseTheThreadsRingAndWritesUseTheFirst() throws Exception {
    Set<Object> others = sharedMemories().keySet();
    try (FencedDevice device = writer();
        SharedMemory memory = openedSince(others)) {
      DeviceIo io = new DeviceIo(device);
      MemorySegment page = bytes(4096, 1);
      for (int ring = 0; ring < RINGS; ring++) {
        List<Long> before = positions(memory);
        onThreadOf(
            ring,
            () -> {
              io.write(0, page);
              run(done -> device.discard(1 << 20, 1 << 20, done));
            });
        List<Long> written = positions(memory);
        assertThat(written.getFirst()).isGreaterThan(before.getFirst());
        assertThat(written.subList(1, RINGS)).isEqualTo(before.subList(1, RINGS));
        onThreadOf(ring, () -> io.read(0, page));
        for (int each = 0; each < RINGS; each++) {
          assertThat(positions(memory).get(each) > written.get(each))
              .as("ring %d used by a thread of %d", each, ring)
              .isEqualTo(each == ring);
        }
      }
    }
  }

  @Test
  void daemonRejectsWritesOnAReadOnlyRing() throws Exception {
    VolumeInfo volume = volume();
    long epoch = newEpoch(volume, "rogue");
    try (ControlChannel channel = ControlChannel.connect(socket)) {
      channel.send(
          new ControlMessage.Open(
              ControlMessage.VERSION,
              clientDoorbell(),
              volume.name(),
              volume.id(),
              epoch,
              0,
              9,
              0,
              "a rogue"));
      ControlMessage.Opened opened = (ControlMessage.Opened) channel.receive();
      try (SharedMemory memory = SharedMemory.open(opened.memory());
          Doorbell daemon = Doorbell.open(opened.bell())) {
        RingArea area = RingArea.split(memory.segment()).getLast();
        area.data(0, 4096).fill((byte) 7);
        new RingRequest(RingRequest.WRITE, 1, 0, 4096, 0, epoch, 1_000_000_000, 0)
            .put(area.requests());
        daemon.ring();
        assertThat(await(CompletableFuture.supplyAsync(() -> hungUp(channel)))).isTrue();
      }
    }
    try (FencedDevice reader = open(volume, 0)) {
      expect(reader, 0, Arena.ofAuto().allocate(4096));
    }
  }

  private static boolean hungUp(ControlChannel channel) {
    try {
      return channel.receive() == null;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void restoreSeenOnOneRingAppliesToTheVolume() throws Exception {
    VolumeInfo volume = volume();
    long epoch = newEpoch(volume, "writer");
    List<FencedDevice> readers = new ArrayList<>();
    try (FencedDevice writer = open(volume, epoch)) {
      write(writer, 0, bytes(4096, 1));
      cluster.operator(operator -> operator.createSnapshot(volume.name(), ""));
      awaitSnapshot(volume);
    }
    await(cluster.client().releaseWriter(volume.id(), "writer", epoch));
    try {
      for (int ring = 1; ring < RINGS; ring++) {
        readers.add(open(volume, 0));
      }
      cluster.operator(operator -> operator.restoreSnapshot(volume.name(), 1));
      awaitSnapshot(volume);
      for (int ring = 1; ring < RINGS; ring++) {
        FencedDevice reader = readers.get(ring - 1);
        assertThat(reader.restores()).isZero();
        onThreadOf(ring, () -> new DeviceIo(reader).read(0, bytes(4096, 2)));
        assertThat(reader.restores()).isEqualTo(1);
      }
    } finally {
      readers.forEach(FencedDevice::close);
    }
  }

  @Test
  void ringCountSurvivesADaemonWithDifferentSettings() throws Exception {
    try (FencedDevice device = writer()) {
      DeviceIo io = new DeviceIo(device);
      MemorySegment page = bytes(4096, 1);
      io.write(0, page);
      for (int others : new int[] {1, RINGS + 1}) {
        host.close();
        rings = others;
        host = new Host();
        for (int ring = 0; ring < RINGS; ring++) {
          MemorySegment read = Arena.ofAuto().allocate(4096, 4096);
          onThreadOf(ring, () -> io.read(0, read));
          assertThat(read.mismatch(page)).isEqualTo(-1);
        }
      }
      assertThat(host.description()).contains(RINGS + " MiB");
    } finally {
      rings = RINGS; // the test instance is shared
    }
  }
}
