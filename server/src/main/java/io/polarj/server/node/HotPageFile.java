package io.polarj.server.node;

import io.polarj.engine.api.HotPages;
import io.polarj.engine.api.PageCache;
import io.polarj.platform.Hashes;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.loop.PeriodicTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list of a node's hot pages in a local file, and preloads them after a restart. The file
 * is a cache: without a valid one, the node starts with an empty buffer pool.
 */
final class HotPageFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HotPageFile.class);
  private static final Duration SAVE_INTERVAL = Duration.ofMinutes(1);
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES;

  private final Path file;
  private final Supplier<Optional<PageCache>> cache;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("hot-pages").factory());

  private int minutesUntilDue;

  /** {@code cache} is empty while the node does not serve. */
  HotPageFile(Path file, Supplier<Optional<PageCache>> cache) {
    this.file = file;
    this.cache = cache;
  }

  /** Call once the node serves. */
  void start() {
    thread.execute(this::preload);
    long seconds = SAVE_INTERVAL.toSeconds();
    PeriodicTask.start(thread, this::saveIfDue, seconds, seconds, TimeUnit.SECONDS);
  }

  private void preload() {
    try {
      HotPages pages = decode(Files.readAllBytes(file));
      cache.get().ifPresent(serving -> serving.preload(pages));
    } catch (NoSuchFileException _) {
      LOG.debug("{} does not exist yet", file);
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot preload the pages listed in {}: {}", file, e.toString());
    }
  }

  private void saveIfDue() {
    if (--minutesUntilDue <= 0) {
      save();
    }
  }

  private void save() {
    try {
      HotPages pages = cache.get().map(PageCache::hotPages).orElse(HotPages.NONE);
      minutesUntilDue = pages.minutesUntilRefresh();
      if (pages.pageIds().length > 0) {
        Path next =
            PrivateFiles.createDirectories(file.getParent()).resolve(file.getFileName() + ".new");
        Files.deleteIfExists(next);
        Files.write(Files.createFile(next, PrivateFiles.FILE_MODE), encode(pages));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot save the list of hot pages in {}: {}", file, e.toString());
    }
  }

  private static byte[] encode(HotPages pages) {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + Long.BYTES * pages.pageIds().length);
    out.putInt(0).putInt(VERSION).putLong(pages.lsn()).asLongBuffer().put(pages.pageIds());
    return out.putInt(0, checksum(out.array())).array();
  }

  private static HotPages decode(byte[] bytes) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    if (bytes.length < HEADER_BYTES || in.getInt() != checksum(bytes) || in.getInt() != VERSION) {
      throw new IOException("the file is damaged or from a later release");
    }
    long lsn = in.getLong();
    long[] pageIds = new long[in.remaining() / Long.BYTES];
    in.asLongBuffer().get(pageIds);
    return new HotPages(lsn, pageIds);
  }

  private static int checksum(byte[] bytes) {
    return Hashes.crc32c(bytes, Integer.BYTES, bytes.length - Integer.BYTES);
  }

  /** Saves the list once more. Call while the node still serves. */
  @Override
  public void close() {
    thread.close();
    save();
  }
}
