package io.polarj.testbed.storage;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.testbed.support.Waits;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLongArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clients that write and read a volume and verify every byte read. A page belongs to the writer
 * whose number is the page number modulo the number of writers. Readers read any page. The pages
 * are spread over all chunks. A bad read is recorded as a finding, and the clients continue.
 */
public final class VerifiedIo {
  private static final Logger LOG = LoggerFactory.getLogger(VerifiedIo.class);
  private static final int MAX_FINDINGS = 20;
  private static final long IO_SECONDS = 120;

  private final VolumeDevice device;
  private final long chunkBytes;
  private final int chunks;
  private final PageVersions versions;
  private final AtomicLongArray writtenPerChunk;
  private final int writers;
  private final int readers;
  private final long pauseMillis;
  private final IoWatch writes;
  private final IoWatch reads;
  private final ConcurrentLinkedQueue<String> findings = new ConcurrentLinkedQueue<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopping;
  private volatile String lastError = "";

  /**
   * Each client pauses for {@code pauseMillis} between requests, so that the run measures the
   * cluster and not a saturated machine.
   */
  public VerifiedIo(TrialVolume volume, int pages, int writers, int readers, long pauseMillis) {
    this.pauseMillis = pauseMillis;
    this.device = volume.device();
    this.chunkBytes = volume.info().chunkBytes();
    this.chunks = volume.info().chunks();
    this.versions = new PageVersions(pages);
    this.writtenPerChunk = new AtomicLongArray(chunks);
    this.writers = writers;
    this.readers = readers;
    this.writes = new IoWatch(writers);
    this.reads = new IoWatch(readers);
    if ((pages + chunks - 1) / chunks > chunkBytes / Page.BYTES) {
      throw new IllegalArgumentException(pages + " pages do not fit into " + chunks + " chunks");
    }
  }

  public void start(long seed) {
    for (int i = 0; i < writers; i++) {
      int lane = i;
      SplittableRandom random = new SplittableRandom(seed + lane);
      threads.add(Thread.ofPlatform().name("writer-" + i).start(() -> write(lane, random)));
    }
    for (int i = 0; i < readers; i++) {
      int lane = i;
      SplittableRandom random = new SplittableRandom(seed + 1000 + lane);
      threads.add(Thread.ofPlatform().name("reader-" + i).start(() -> read(lane, random)));
    }
  }

  /** Stops the clients after their current requests. */
  public void stop() {
    stopping = true;
    Waits.until(() -> "a request does not end", () -> threads.stream().noneMatch(Thread::isAlive));
  }

  public IoWatch writes() {
    return writes;
  }

  IoWatch reads() {
    return reads;
  }

  /** Acknowledged writes of each chunk so far. */
  long[] writtenPerChunk() {
    long[] counts = new long[chunks];
    for (int chunk = 0; chunk < chunks; chunk++) {
      counts[chunk] = writtenPerChunk.get(chunk);
    }
    return counts;
  }

  List<String> findings() {
    return List.copyOf(findings);
  }

  public String lastError() {
    return lastError;
  }

  private long address(int page) {
    return page % chunks * chunkBytes + (long) (page / chunks) * Page.BYTES;
  }

  private void write(int lane, SplittableRandom random) {
    int own = (versions.pages() - lane + writers - 1) / writers;
    try (Arena arena = Arena.ofShared()) {
      MemorySegment memory = arena.allocate(Page.BYTES, Page.BLOCK_BYTES);
      while (!stopping) {
        int page = lane + random.nextInt(own) * writers;
        long version = versions.send(page);
        Page.fill(memory, address(page), version);
        CompletableFuture<Void> done = new CompletableFuture<>();
        writes.begin(lane);
        device.write(address(page), memory, IoCallback.completing(done));
        boolean succeeded = await(done);
        if (succeeded) {
          versions.acknowledged(page, version);
          writtenPerChunk.incrementAndGet(page % chunks);
        }
        writes.end(lane, succeeded);
        Pause.millis(pauseMillis);
      }
    } catch (RuntimeException e) {
      clientFailed(e);
    }
  }

  private void read(int lane, SplittableRandom random) {
    try (Arena arena = Arena.ofShared()) {
      MemorySegment memory = arena.allocate(Page.BYTES, Page.BLOCK_BYTES);
      while (!stopping) {
        reads.begin(lane);
        boolean succeeded = readAndVerify(random.nextInt(versions.pages()), memory);
        reads.end(lane, succeeded);
        Pause.millis(pauseMillis);
      }
    } catch (RuntimeException e) {
      clientFailed(e);
    }
  }

  private boolean readAndVerify(int page, MemorySegment memory) {
    long floor = versions.floor(page);
    CompletableFuture<Void> done = new CompletableFuture<>();
    device.read(address(page), memory, IoCallback.completing(done));
    if (!await(done)) {
      return false;
    }
    String violation;
    try {
      violation = versions.check(page, floor, Page.version(memory, address(page)));
    } catch (Page.BadPageException e) {
      LOG.debug("page {}", page, e);
      violation = e.getMessage();
    }
    if (violation != null) {
      addFinding("page " + page + " at " + address(page) + ": " + violation);
    }
    return true;
  }

  /** Reads every page once, after the clients have stopped. Returns the number of failed reads. */
  int sweep() {
    int unread = 0;
    try (Arena arena = Arena.ofShared()) {
      MemorySegment memory = arena.allocate(Page.BYTES, Page.BLOCK_BYTES);
      for (int page = 0; page < versions.pages(); page++) {
        if (!readAndVerify(page, memory)) {
          unread++;
        }
      }
    }
    return unread;
  }

  private boolean await(CompletableFuture<Void> done) {
    try {
      done.get(IO_SECONDS, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException e) {
      lastError = e.getCause().getMessage();
      return false;
    } catch (TimeoutException e) {
      // The request still owns its buffer, so the run cannot continue.
      throw new IllegalStateException("a request did not complete within " + IO_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private void clientFailed(RuntimeException e) {
    LOG.error("a client failed", e);
    addFinding("a client failed: " + e);
  }

  private void addFinding(String finding) {
    LOG.error("{}", finding);
    if (findings.size() < MAX_FINDINGS) {
      findings.add(finding);
    }
  }
}
