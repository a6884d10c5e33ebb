// A transaction can end on a full volume, because every undo page reserves space for its END
// record.
package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.kernel.KernelFormat;
import io.polarj.engine.kernel.KernelSettings;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageLayout;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

final class UndoEndRecordTest {
  private static final int SPACE = 2;

  @Test
  void everyRecordLeavesSpaceForItsTransactionsEndRecord() {
    FaultyFileSystem disks = new FaultyFileSystem();
    KernelFormat.format(disks, KernelSettings.small(), 1, 2);
    try (Kernel kernel =
        Kernel.open(disks, KernelSettings.small(), Kernel.Environment.STANDALONE)) {
      kernel.start();
      kernel.spaces().create(SPACE);
      UndoLog log = new UndoLog(SPACE, kernel);
      UndoSegment segment =
          UndoSegments.open(log, UndoSegments.create(log), new ArrayList<>()).lease();
      for (int keyBytes = 0; keyBytes < PageLayout.PAGE_BYTES; keyBytes += 22) {
        log.append(segment, UndoRecord.insert(1, 1, new byte[keyBytes]));
        endsWithoutAPage(kernel, log, segment);
        log.reserveEndRecord(segment);
        endsWithoutAPage(kernel, log, segment); // The next transaction, which has written nothing.
        log.reserveEndRecord(segment);
      }
      segment.used = PageLayout.PAGE_BYTES - UndoLayout.END_BYTES + Long.BYTES;
      endsWithoutAPage(kernel, log, segment); // With the smaller reserve of release 0.3.
    }
  }

  private static void endsWithoutAPage(Kernel kernel, UndoLog log, UndoSegment segment) {
    int page = segment.lastPage;
    Mtr mtr = kernel.begin();
    log.appendEnd(mtr, segment, 1, false, false, /* micros= */ 1);
    mtr.commit();
    assertThat(segment.lastPage).isEqualTo(page);
  }
}
