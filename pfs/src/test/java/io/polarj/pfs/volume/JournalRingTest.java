package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.reader;
import static io.polarj.pfs.volume.TestMounts.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.meta.Change;
import io.polarj.pfs.volume.meta.Namespace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the smallest journal, 16 sectors, with large batches and transactions. */
@Tag("heavy")
final class JournalRingTest {
  private static final MkfsOptions SMALL = new MkfsOptions(16384, 64 << 10, 2048, false);

  /** Pairs of: transactions queued together, directories created by each. */
  private static final int[][] STEPS = {
    {3, 1}, {150, 1}, {1, 20}, {40, 1}, {2, 20}, {1, 1}, {7, 20}, {90, 2}, {7, 9}, {12, 20}
  };

  private static void makeDirectories(PfsVolume fs, int step, int transactions, int each)
      throws IOException {
    VolumeMetadata metadata = fs.metadata();
    metadata.mutate(
        "step " + step,
        now -> {
          JournalWriter.Ticket last = null;
          for (int t = 0; t < transactions; t++) {
            Change change = new Change(now);
            for (int d = 0; d < each; d++) {
              long id = change.createInode(true, 1000, Access.UNSET);
              change.addName(now.inode(Namespace.ROOT), "%d-%d-%d".formatted(step, t, d), id, 1000);
            }
            last = metadata.submit(change, List.of());
          }
          return last;
        });
  }

  private static List<String> names(PfsVolume fs) throws IOException {
    return fs.readdir("/").stream().map(FileStat::name).toList();
  }

  @Test
  void acknowledgedChangesSurviveACrashAtAnyWrite() throws IOException {
    boolean survived = false;
    for (int death = 0; !survived; death++) {
      MemoryVolumeDevice device = formatted(2 << 20, SMALL);
      PfsVolume fs = writer(device);
      device.dieAtWrite(death / 2, death % 2); // tear the last write after zero or one sector
      List<String> acknowledged = new ArrayList<>();
      try {
        for (int step = 0; step < STEPS.length; step++) {
          makeDirectories(fs, step, STEPS[step][0], STEPS[step][1]);
          acknowledged = names(fs);
        }
        survived = true;
      } catch (IOException e) {
        assertThat(device.dead()).isTrue();
      }
      assertThat(names(reader(device))).as("death %d", death).containsAll(acknowledged);
      PfsVolume after = writer(device.reopen(false));
      assertThat(names(after)).as("death %d", death).containsAll(acknowledged);
      after.close();
    }
  }

  @Test
  void oversizedTransactionIsRejectedCleanly() throws IOException {
    MemoryVolumeDevice device = formatted(2 << 20, SMALL);
    PfsVolume fs = writer(device);
    assertThatThrownBy(() -> makeDirectories(fs, 0, 1, 21))
        .isInstanceOfSatisfying(
            PfsException.class,
            e -> {
              assertThat(e.errno()).isEqualTo(Errno.EFBIG);
              assertThat(e).hasMessageContaining("43 metadata objects").hasMessageContaining("41");
            });
    fs.mkdir("/after");
    assertThat(names(reader(device))).containsExactly("after");
  }
}
