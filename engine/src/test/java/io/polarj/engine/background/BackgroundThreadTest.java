package io.polarj.engine.background;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class BackgroundThreadTest {
  private final BackgroundThreads node = new BackgroundThreads();

  @Test
  void retryingThreadReportsItsErrorUntilAStepSucceeds() {
    AtomicBoolean broken = new AtomicBoolean(true);
    BackgroundThread thread =
        node.retrying(
            "worker",
            () -> {
              if (broken.get()) {
                throw new IOException("the disk is full");
              }
              return BackgroundThread.FINISHED;
            });
    thread.start();
    await()
        .atMost(1, MINUTES)
        .until(() -> node.errors().equals(Map.of("worker", "the disk is full")));
    broken.set(false);
    thread.join();
    assertThat(node.errors()).isEmpty();
    assertThat(node.failure()).isNull();
  }

  @Test
  void essentialThreadFailsTheNodeAndEndsTheOtherThreads() {
    RuntimeException cause = new IllegalStateException("broken");
    BackgroundThread other = node.retrying("other", () -> Long.MAX_VALUE);
    other.start();
    node.essential(
            "worker",
            () -> {
              throw cause;
            })
        .start();
    other.join();
    CompletableFuture<Throwable> lateListener = new CompletableFuture<>();
    node.onFailure(lateListener::complete);
    assertThat(lateListener).isCompletedWithValue(cause);
  }

  @Test
  void aDelayedThreadTakesNoStepUntilItIsWoken() {
    AtomicInteger steps = new AtomicInteger();
    BackgroundThread thread =
        node.retrying(
            "delayed",
            () -> {
              steps.incrementAndGet();
              return BackgroundThread.FINISHED;
            });
    thread.startAfter(Duration.ofDays(1));
    await()
        .atMost(1, MINUTES)
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .anyMatch(each -> LockSupport.getBlocker(each) == thread));
    assertThat(steps).hasValue(0);
    thread.wake();
    thread.join();
    assertThat(steps).hasValue(1);
  }

  @Test
  void onlyAWakeUpEndsAPause() {
    AtomicInteger steps = new AtomicInteger();
    CompletableFuture<Thread> worker = new CompletableFuture<>();
    try (BackgroundThread thread =
        node.retrying(
            "worker",
            () -> {
              steps.incrementAndGet();
              LockSupport.unpark(
                  Thread.currentThread()); // as an I/O request that completes at once
              worker.complete(Thread.currentThread());
              return Long.MAX_VALUE;
            })) {
      thread.start();
      await()
          .atMost(1, MINUTES)
          .until(() -> worker.join().getState() == Thread.State.TIMED_WAITING);
      assertThat(steps).hasValue(1);
      thread.wake();
      await().atMost(1, MINUTES).until(() -> steps.get() == 2);
    }
    assertThat(steps).hasValue(2);
  }

  @Test
  void errorFailsTheNodeEvenInARetryingThread() {
    Error cause = new StackOverflowError();
    BackgroundThread thread =
        node.retrying(
            "worker",
            () -> {
              throw cause;
            });
    thread.start();
    thread.join();
    assertThat(node.failure()).isSameAs(cause);
  }
}
