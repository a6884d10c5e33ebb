package io.polarj.logstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.logstore.node.LogNode;
import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.LogCodec;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.NodeStatus;
import io.polarj.logstore.reader.LogReader;
import io.polarj.logstore.writer.QuorumWriter;
import io.polarj.logstore.writer.Stall;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.loop.IdleMode;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.CodecRegistry;
import io.polarj.platform.net.TcpNetwork;
import io.polarj.platform.net.TcpSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default settings on files and loopback sockets, with batches up to the largest. */
class RealIoTest {
  private static final LogSettings SETTINGS = LogSettings.DEFAULT;
  private static final int[] BATCH_BYTES = {100, SETTINGS.maxBatchBytes(), 5000, 1, 70_000, 4056};

  private final ThreadLoop loop = ThreadLoop.start("log", IdleMode.BLOCK);
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final List<Object> failures = new CopyOnWriteArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void closeAll() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
    loop.close();
  }

  private <T extends AutoCloseable> T keep(T resource) {
    opened.push(resource);
    return resource;
  }

  private TcpNetwork network() {
    return keep(new TcpNetwork(loop, new CodecRegistry(new LogCodec()), TcpSettings.forCluster(1)));
  }

  private <T> T onLoop(Supplier<T> task) {
    return CompletableFuture.supplyAsync(task, loop::execute).join();
  }

  private void awaitOnLoop(Supplier<Boolean> condition) {
    await().atMost(Duration.ofMinutes(2)).until(() -> !failures.isEmpty() || onLoop(condition));
    assertThat(failures).isEmpty();
  }

  /** A node that can restart behind its listening socket. */
  private final class Host {
    final long id;
    final BlockDevice device;
    final TcpNetwork network = network();
    LogNode node;

    Host(long id) throws IOException {
      this.id = id;
      device =
          keep(
              BlockDevices.open(
                  directory.resolve("log" + id),
                  LogNode.minDeviceBytes(SETTINGS),
                  loop,
                  DeviceMode.AUTO));
    }

    Member install() {
      CompletableFuture<IOException> formatted = new CompletableFuture<>();
      loop.execute(() -> LogNode.format(device, SETTINGS, id, formatted::complete));
      assertThat(formatted.join()).isNull();
      onLoop(this::open);
      network.listen(new Address("127.0.0.1", 0), (from, message) -> node.onMessage(from, message));
      return new Member(id, TestLog.member(id).zone(), network.localAddress());
    }

    LogNode open() {
      node = LogNode.open(loop, network, device, SETTINGS, id, failures::add);
      return node;
    }

    long completeLsn() {
      return node.status().map(NodeStatus::completeLsn).orElse(0L);
    }
  }

  private final class Client implements QuorumWriter.Listener, LogReader.Listener {
    QuorumWriter writer;
    int appended;
    final List<Batch> read = new ArrayList<>();

    @Override
    public void recovered(long endLsn) {
      progressed(endLsn);
    }

    @Override
    public void progressed(long durableLsn) {
      while (appended < BATCH_BYTES.length && writer.hasRoom()) {
        Batch batch = TestLog.batch(1, writer.endLsn(), BATCH_BYTES[appended++]);
        writer.append(batch.startLsn(), batch.endLsn(), batch.redo());
      }
    }

    @Override
    public void stalled(Stall stall) {
      // A busy machine may stall the writer, which keeps trying.
    }

    @Override
    public void stopped(String reason) {
      failures.add(reason);
    }

    @Override
    public void batch(Batch batch) {
      read.add(batch);
    }

    @Override
    public void released(long startLsn) {
      failures.add("released up to " + startLsn);
    }
  }

  @Test
  void aNodeThatMissedEverythingFetchesTheLogAndServesItAfterARestart() throws IOException {
    List<Host> hosts = new ArrayList<>();
    for (long id = 1; id <= Layout.COPIES; id++) {
      hosts.add(new Host(id));
    }
    List<Member> members = hosts.stream().map(Host::install).toList();
    Host late = hosts.getLast();
    long endLsn = TestLog.FIRST_LSN + Arrays.stream(BATCH_BYTES).sum();
    Grant grant = Grant.initial(TestLog.FIRST_LSN, TestLog.layout(members)).forNewWriter();
    Client client = new Client();
    client.writer = new QuorumWriter(loop, network(), SETTINGS, grant, client);
    loop.execute(late.node::close);
    awaitOnLoop(
        () -> hosts.stream().allMatch(host -> host == late || host.node.status().isPresent()));
    loop.execute(client.writer::start);
    awaitOnLoop(() -> client.writer.durableLsn() == endLsn);

    onLoop(late::open);
    awaitOnLoop(() -> late.completeLsn() == endLsn);
    loop.execute(() -> late.node.close());
    onLoop(late::open);
    LogReader reader =
        new LogReader(
            loop, network(), SETTINGS, List.of(members.getLast()), TestLog.FIRST_LSN, client);
    loop.execute(reader::resume);
    awaitOnLoop(() -> reader.lsn() == endLsn);

    assertThat(client.read)
        .extracting(batch -> batch.redo().length)
        .isEqualTo(Arrays.stream(BATCH_BYTES).boxed().toList());
    for (Batch batch : client.read) {
      assertThat(
              Arrays.mismatch(
                  batch.redo(), TestLog.batch(1, batch.startLsn(), batch.redo().length).redo()))
          .isNegative();
    }
    assertThat(loop.failedTasks()).isZero();
    onLoop(() -> {
      reader.close();
      client.writer.close();
      hosts.forEach(host -> host.node.close());
      return null;
    });
  }
}
