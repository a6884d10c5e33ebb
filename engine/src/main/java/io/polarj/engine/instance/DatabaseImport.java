package io.polarj.engine.instance;

import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.WarmStart;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.CheckpointFile;
import io.polarj.engine.recovery.CheckpointParticipant;
import io.polarj.engine.recovery.LogicalListener;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.ControlFile;
import io.polarj.engine.replay.ForkMarker;
import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.MessageWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Moves a restored database into storage that accepts only redo, by logging the image of every
 * page. LSNs continue from the original's, because rows and undo contain them. An interrupted
 * import can be repeated, and no engine may open the target before one has completed.
 */
public final class DatabaseImport {
  /** Marks source files that have been recovered. Recovering them again would move their end. */
  private static final ControlFile PREPARED = new ControlFile("/prepared", 1);

  private static final int PAGES_PER_READ = 64;

  /** Each wait for space lasts five seconds. */
  private static final int SPACE_WAITS = 24;

  private DatabaseImport() {}

  /** Recovers the files, which changes them. {@code progress} receives the bytes of each step. */
  public static void run(
      FileSystem files, DatabaseStorage target, EngineConfig config, LongConsumer progress)
      throws IOException {
    prepare(files, config);
    Checkpoint last = CheckpointFile.read(files);
    LogSummary end = LogSummary.scan(files, last);
    BaseCopy.clear(target.volume());
    long firstLsn = target.createLog(end.endLsn());
    if (firstLsn < end.endLsn()) {
      throw new IOException(
          "the cluster's log belongs to another database; restore into a new cluster");
    }
    CheckpointFile.write(
        target.volume(),
        last.next(firstLsn, last.epoch(), last.payload()).withTimelines(end.timelines()));
    Kernel.Environment environment =
        new Kernel.Environment(
            new FixedState(last.payload()),
            LogicalListener.NONE,
            FlushBound.NONE,
            RedoRetention.NONE);
    Kernel kernel = Kernel.open(target, config.kernel(), environment, WarmStart.cold());
    try (kernel) {
      kernel.start();
      for (BaseCopy.DataFile file : BaseCopy.list(files)) {
        copy(files, file, kernel, progress);
      }
    }
    kernel.redo().requireHealthy();
  }

  /** Buffered changes are tied to the LSNs of their leaves, which the import does not keep. */
  private static void prepare(FileSystem files, EngineConfig config) throws IOException {
    if (PREPARED.read(files).isEmpty()) {
      ForkMarker.write(files);
      PrimaryEngine engine = StoredDatabase.open(files, config.withChangeBufferBytes(0));
      try (engine) {
        engine.raiseFormatLevel(FormatLevel.NEWEST);
        engine.diagnostics().changeBuffer().mergeAll();
      }
      engine.kernel().redo().requireHealthy();
      PREPARED.write(files, new MessageWriter());
    }
  }

  private static void copy(
      FileSystem files, BaseCopy.DataFile file, Kernel kernel, LongConsumer progress)
      throws IOException {
    kernel.spaces().create(file.spaceId());
    for (int first = 0; first < file.pages(); first += PAGES_PER_READ) {
      awaitSpace(kernel);
      int count = (int) Math.min(PAGES_PER_READ, file.pages() - first);
      byte[] pages = BaseCopy.read(files, PageId.of(file.spaceId(), first), count);
      for (int i = 0; i < count; i++) {
        byte[] image =
            Arrays.copyOfRange(pages, i * PageLayout.PAGE_BYTES, (i + 1) * PageLayout.PAGE_BYTES);
        if (BaseCopy.newestLsn(image) != 0) {
          kernel.spaces().importPage(PageId.of(file.spaceId(), first + i), image);
        }
      }
      progress.accept(pages.length);
    }
  }

  private static void awaitSpace(Kernel kernel) {
    for (int wait = 1; ; wait++) {
      try {
        kernel.throttle().awaitSpaceToBegin();
        return;
      } catch (EngineException.NoSpace e) {
        if (wait == SPACE_WAITS) {
          throw e;
        }
      }
    }
  }

  /** No transaction runs, so every checkpoint repeats the original's last. */
  private record FixedState(byte[] payload) implements CheckpointParticipant {
    @Override
    public void writeState(Mtr mtr) {
      mtr.commit();
    }
  }
}
