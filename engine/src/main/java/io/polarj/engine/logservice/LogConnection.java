package io.polarj.engine.logservice;

import io.polarj.engine.page.PageId;
import io.polarj.logstore.page.PageClient;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.platform.net.Network;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process's connection to one log: the newest grant that it knows, and its page client. It polls
 * the directory for changes of the members. Thread-safe, unless a method is marked for the loop.
 */
final class LogConnection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogConnection.class);
  private static final long POLL_MILLIS = 1000;
  private static final String NO_PAGE =
      "no page server has supplied the page in time; check them with `polarj status`";

  final EventLoop loop;
  final Network network;
  final LogDirectory directory;
  final LogServiceSettings settings;

  private final ScheduledExecutorService worker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("log-directory").factory());
  private final Set<Consumer<Grant>> followers = new HashSet<>();
  private Grant grant;
  private PageClient pages;
  private volatile long horizonLsn;
  private volatile Set<Integer> absentSpaceIds = Set.of();
  private volatile boolean closed;

  LogConnection(
      EventLoop loop,
      Network network,
      LogDirectory directory,
      LogServiceSettings settings,
      Grant first) {
    this.loop = loop;
    this.network = network;
    this.directory = directory;
    this.settings = settings;
    loop.execute(() -> {
      grant = first;
      pages = newClient(settings.nearestFirst(first.layout().pageServers()));
    });
    PeriodicTask.start(
        worker, () -> attempt(this::refresh), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** On the loop. */
  PageClient newClient(List<Member> servers) {
    return new PageClient(
        loop, network, RedoPageFormat.INSTANCE, settings.log(), settings.pages(), servers);
  }

  /** A call to the directory. */
  @FunctionalInterface
  interface Request {
    void run() throws IOException;
  }

  /**
   * Runs the request off the loop. It may fail, so the caller must repeat it until it has an
   * effect.
   */
  void submit(Request request) {
    if (!closed) {
      worker.execute(() -> attempt(request));
    }
  }

  private static void attempt(Request request) {
    try {
      request.run();
    } catch (IOException e) {
      LOG.debug("the control plane did not answer; the log keeps its members", e);
    }
  }

  void refresh() throws IOException {
    directory.grant().ifPresent(newest -> loop.execute(() -> learn(newest)));
  }

  /** On the loop. Within one epoch, a grant changes only by forgetting former nodes. */
  void learn(Grant next) {
    if (closed
        || !(next.epoch() > grant.epoch()
            || (!next.equals(grant) && next.equals(grant.established())))) {
      return;
    }
    grant = next;
    pages.useServers(settings.nearestFirst(next.layout().pageServers()));
    List.copyOf(followers).forEach(follower -> follower.accept(next));
  }

  /** On the loop. */
  Grant grant() {
    return grant;
  }

  /** On the loop. */
  List<Member> logNodes() {
    return settings.nearestFirst(grant.layout().logNodes());
  }

  /** On the loop. */
  PageClient pages() {
    return pages;
  }

  /** On the loop. The follower receives each newer grant, until the returned action runs. */
  Runnable follow(Consumer<Grant> follower) {
    followers.add(follower);
    return () -> followers.remove(follower);
  }

  long horizonLsn() {
    return horizonLsn;
  }

  Set<Integer> absentSpaceIds() {
    return absentSpaceIds;
  }

  /** Makes the page servers skip these tablespaces in the groups that are appended next. */
  void skipChangesOf(Set<Integer> spaceIds) {
    absentSpaceIds = spaceIds;
  }

  /** The writer's guarantee that no node reads a page as of a lower LSN. */
  void releaseVersionsBelow(long lsn) {
    horizonLsn = lsn;
  }

  /**
   * Reads consecutive pages. One that does not exist is empty. Where the requested version has been
   * released, the result is the oldest one left.
   */
  byte[][] readPages(long firstPageId, int count, long notBeforeLsn, long atLsn)
      throws IOException {
    return awaitPages(requestPages(this::pages, firstPageId, count, notBeforeLsn, atLsn));
  }

  /** Starts what {@link #readPages} does. {@code client} is called on the loop. */
  CompletableFuture<byte[][]> requestPages(
      Supplier<PageClient> client, long firstPageId, int count, long notBeforeLsn, long atLsn) {
    byte[][] images = new byte[count][];
    CompletableFuture<byte[][]> result = new CompletableFuture<>();
    loop.execute(() -> {
      if (closed) {
        result.completeExceptionally(
            new IOException("the connection to the page servers is closed"));
        return;
      }
      int[] left = {count};
      for (int i = 0; i < count; i++) {
        int index = i;
        client
            .get()
            .read(
                firstPageId + i,
                notBeforeLsn,
                atLsn,
                (outcome, page) -> {
                  images[index] = page;
                  if (outcome == PageMessage.Outcome.UNAVAILABLE) {
                    result.completeExceptionally(new IOException(NO_PAGE));
                  } else if (--left[0] == 0) {
                    result.complete(images);
                  }
                });
      }
    });
    return result;
  }

  byte[][] awaitPages(CompletableFuture<byte[][]> result) throws IOException {
    return await(result, Duration.ofNanos(2 * settings.pages().readTimeoutNanos()), () -> NO_PAGE);
  }

  /** Returns once a page server has applied the redo up to the LSN. */
  void awaitPageServers(long lsn) throws IOException {
    readPages(PageId.of(0, 0), 1, lsn, lsn);
  }

  /** Not interruptible, because the caller may hold pages. */
  static <T> T await(CompletableFuture<T> result, Duration timeout, Supplier<String> timedOut)
      throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } catch (TimeoutException e) {
      throw new IOException(timedOut.get(), e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Fails the reads in progress. */
  @Override
  public void close() {
    closed = true;
    loop.execute(() -> {
      worker.shutdownNow();
      pages.close();
    });
  }
}
