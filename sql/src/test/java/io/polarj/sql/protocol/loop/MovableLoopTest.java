package io.polarj.sql.protocol.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An echo server that releases its thread after every event. */
@NullMarked
@Timeout(120)
final class MovableLoopTest {
  private final MovableLoop loop = new MovableLoop();
  private final Semaphore releases = new Semaphore(0);
  private final List<String> readingThreads = new CopyOnWriteArrayList<>();
  private final AtomicInteger turns = new AtomicInteger();
  private Channel channel;
  private Socket peer;

  @BeforeEach
  void connect() throws IOException {
    assumeTrue(Epoll.isAvailable(), "no epoll here");
    channel = new EpollSocketChannel();
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ConnectionThreads.start(() -> {
        loop.enter();
        var _ = ((EventLoop) loop).register(channel);
        channel.pipeline().addLast(new Echo());
        var _ = channel.connect(listener.getLocalSocketAddress());
        serve();
      });
      peer = listener.accept();
      peer.setTcpNoDelay(true);
    }
  }

  @AfterEach
  void disconnect() throws IOException, InterruptedException {
    peer.close();
    loop.terminationFuture().sync();
  }

  private void serve() {
    turns.incrementAndGet();
    loop.run(0);
    if (channel.isOpen()) {
      loop.releaseThread(/* holdsState= */ false, () -> !channel.isOpen(), this::serve);
      releases.release();
    } else {
      loop.terminate();
    }
  }

  private final class Echo extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      readingThreads.add(Thread.currentThread().getName());
      var _ = context.writeAndFlush(bytes);
    }
  }

  @Test
  void noByteTaskOrTimerIsLostOrReorderedWhileTheLoopMoves() throws Exception {
    long seed = Long.getLong("polarj.seed", System.nanoTime());
    Random random = new Random(seed);
    List<Integer> ran = new ArrayList<>(); // Only the loop orders the accesses.
    List<Future<?>> pending = new ArrayList<>();
    int tasks = 0;
    for (int step = 0; step < 2000; step++) {
      switch (random.nextInt(4)) {
        case 0 -> {
          int number = tasks++;
          pending.add(loop.submit(() -> ran.add(number)));
        }
        case 1 -> pending.add(loop.schedule(() -> {}, random.nextInt(2000), TimeUnit.MICROSECONDS));
        default -> {
          // The largest exceed the socket's buffers, so that the loop moves with unsent output.
          byte[] sent = new byte[1 + random.nextInt(step % 400 == 0 ? 16 << 20 : 100)];
          random.nextBytes(sent);
          peer.getOutputStream().write(sent);
          assertThat(peer.getInputStream().readNBytes(sent.length))
              .as("-Dpolarj.seed=%d", seed)
              .isEqualTo(sent);
        }
      }
    }
    for (Future<?> each : pending) {
      each.get();
    }

    assertThat(ran).isEqualTo(IntStream.range(0, tasks).boxed().toList());
    assertThat(readingThreads).allMatch(name -> name.startsWith("mysql-"));
  }

  @Test
  void tasksAndTimersOfAnIdleLoopNeedNoThreadOfItsOwn() throws Exception {
    peer.getOutputStream().write(1);
    assertThat(peer.getInputStream().read()).isOne();
    while (!timerThread().startsWith("idle-connections")) {
      Thread.onSpinWait();
    }
    int before = turns.get();

    for (int i = 0; i < 20; i++) {
      assertThat(timerThread()).startsWith("idle-connections");
    }
    assertThat(turns).hasValue(before);
  }

  private String timerThread() throws Exception {
    return loop.schedule(() -> Thread.currentThread().getName(), 1, TimeUnit.MILLISECONDS).get();
  }

  @Test
  void aTaskThatClosesAnIdleChannelEndsTheLoop() throws Exception {
    releases.acquire();
    var _ = channel.close();

    assertThat(peer.getInputStream().read()).isEqualTo(-1);
    assertThat(loop.terminationFuture().sync().isSuccess()).isTrue();
  }
}
