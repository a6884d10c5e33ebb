package io.polarj.engine.instance;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.HotPages;
import io.polarj.engine.api.LogPosition;
import io.polarj.engine.replay.ControlFile;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the list of the primary's hot pages on the volume, for its successors and for new replicas.
 * The file is only a hint. Its content is u64 LSN, u64 timeline, u32 count and u64 page ids, the
 * most recently used first. Not thread-safe.
 */
@NullMarked
public final class SharedHotPages {
  static final ControlFile FILE = new ControlFile("/hot-pages", 1);

  /** The list does not take the volume's last free space. */
  private static final long MIN_FREE_BYTES = 16 << 20;

  private long savedDigest;
  private int minutesUntilDue;

  /** Call it once per minute. It saves a long list less often. */
  public void saveIfDue(PrimaryEngine primary) throws IOException {
    if (--minutesUntilDue <= 0) {
      save(primary);
    }
  }

  /** Replaces the list, unless the same pages are cached as before or space is short. */
  public void save(PrimaryEngine primary) throws IOException {
    if (!primary.formatLevel().atLeast(FormatLevel.V0_6)
        || primary.kernel().writeFailure().isPresent()) {
      return;
    }
    HotPages pages = primary.hotPages();
    minutesUntilDue = pages.minutesUntilRefresh();
    long[] pageIds = pages.pageIds();
    long timeline = primary.redo().timelines().positionAt(pages.lsn()).timeline();
    long digest = timeline + Arrays.stream(pageIds).map(SharedHotPages::scramble).sum();
    long bytes = (long) Long.BYTES * pageIds.length;
    if (digest != savedDigest
        && primary.fileSystem().space().freeBytes() >= MIN_FREE_BYTES + bytes) {
      MessageWriter out =
          new MessageWriter().putLong(pages.lsn()).putLong(timeline).putInt(pageIds.length);
      Arrays.stream(pageIds).forEach(out::putLong);
      FILE.write(primary.fileSystem(), out);
      savedDigest = digest;
    }
  }

  /** Makes it unlikely that two sets of pages have the same sum. */
  private static long scramble(long pageId) {
    long product = pageId * 0x9E3779B97F4A7C15L;
    return product ^ (product >>> 29);
  }

  /**
   * Starts loading the listed pages. A replica first waits until it has applied the list's LSN,
   * before which they may not exist. Throws if it does not, or if the list is from another history.
   */
  public static void preload(Engine engine, FileSystem volume, Duration limit) throws IOException {
    volume.refresh();
    Optional<MessageReader> content = FILE.read(volume);
    if (content.isPresent()) {
      MessageReader in = content.get();
      LogPosition position = new LogPosition(in.getLong(), in.getLong());
      long[] pageIds = new long[in.getCount(Long.BYTES)];
      Arrays.setAll(pageIds, _ -> in.getLong());
      engine.awaitPosition(position, limit, () -> {});
      engine.preload(new HotPages(position.lsn(), pageIds));
    }
  }
}
