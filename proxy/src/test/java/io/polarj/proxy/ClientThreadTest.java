package io.polarj.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Short jobs share the thread of the event loop, and a long one holds up nothing. */
@Timeout(60)
class ClientThreadTest implements ClientThread.Client {
  private final ClientThread thread = new ClientThread();
  private boolean ended;
  private boolean awaitsCommand;

  @Override
  public boolean disconnected() {
    return ended;
  }

  @Override
  public boolean linksClosed() {
    return true;
  }

  @Override
  public boolean awaitsCommand() {
    return awaitsCommand && !ended;
  }

  @Override
  public boolean holdsState() {
    return false;
  }

  @BeforeEach
  void start() {
    thread.start(() -> this);
  }

  @AfterEach
  void stop() throws InterruptedException {
    thread.eventLoop().execute(() -> ended = true);
    thread.eventLoop().terminationFuture().sync();
  }

  private <T> CompletableFuture<T> job(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, thread::submit);
  }

  private Thread loopThread() throws Exception {
    return thread.eventLoop().submit(Thread::currentThread).get();
  }

  @Test
  void jobsThatMeetOneTickStayOnTheLoopsThread() throws Exception {
    Thread first = loopThread();
    for (int i = 0; i < 3; i++) {
      Thread runner =
          job(
                  () -> {
                    thread.tick();
                    return Thread.currentThread();
                  })
              .get();
      assertThat(runner).isSameAs(first).isSameAs(loopThread());
    }
  }

  @Test
  void jobThatMeetsTwoTicksLosesTheLoop() throws Exception {
    Thread first = loopThread();
    CompletableFuture<Void> release = new CompletableFuture<>();
    CompletableFuture<Boolean> keptLoop =
        job(() -> {
          thread.tick();
          thread.tick();
          release.join();
          return thread.tryRunOnLoop(() -> {});
        });

    assertThat(job(Thread::currentThread).get()).isNotSameAs(first).isSameAs(loopThread());

    release.complete(null);
    assertThat(keptLoop.get()).isFalse();
  }

  @Test
  void jobThatNoClientHasAskedForRetainsNoThread() throws Exception {
    thread.eventLoop().submit(() -> awaitsCommand = true).get();

    for (int i = 0; i < 3; i++) {
      assertThat(job(Thread::currentThread).get().getName()).startsWith("mysql-");
      while (!loopThread().getName().startsWith("idle-connections")) {
        Thread.onSpinWait();
      }
    }
  }

  @Test
  void jobThatWaitsLetsAQueuedJobRunWithoutATick() throws Exception {
    CompletableFuture<Thread> second =
        job(() -> {
          CompletableFuture<Thread> queued = job(Thread::currentThread);
          assertThat(thread.tryAwaitEvents(1)).isFalse();
          return queued.join();
        });

    assertThat(second.get()).isSameAs(loopThread());
  }
}
