package io.polarj.server.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.LocalSpace.Use;
import io.polarj.platform.random.RandomStream;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Generated histories of processes that write and delete files on one file system. */
@NullMarked
final class FileAccountTest {
  private static final int MIB = 1 << 20;

  private long free;

  private final class Writer {
    final FileAccount account = new FileAccount();
    long held;

    boolean write(FileAccount.Terms terms, long bytes, Use use) {
      long announced = account.spareBytes(terms, free) + terms.shareBytes(Use.BULK) / 4;
      boolean admitted = account.admit(terms, free, bytes, use);
      if (use == Use.BULK) {
        assertThat(admitted).isEqualTo(bytes <= announced);
      }
      if (admitted) {
        held += bytes;
        free -= bytes;
      }
      return admitted;
    }

    /** Returns the MiB that were admitted. */
    int fill(FileAccount.Terms terms, Use use) {
      int count = 0;
      while (free > 0 && write(terms, MIB, use)) {
        count++;
      }
      return count;
    }

    void delete(long bytes) {
      held -= bytes;
      free += bytes;
      account.release(bytes);
    }
  }

  @Test
  void filesLeaveTheHeadroomAndEachProcessItsShare() {
    for (long seed = 0; seed < 200; seed++) {
      RandomStream random = new RandomStream(seed);
      long headroom = (200L + random.nextInt(1000)) * MIB;
      var terms = new FileAccount.Terms(headroom, 2 + random.nextInt(4), 1 + random.nextInt(3));
      List<Writer> writers =
          Stream.generate(Writer::new).limit((long) terms.instances() * terms.processes()).toList();
      long promised = headroom * 3 / 16 / writers.size();
      free = 4 * headroom;
      for (int step = 0; step < 200; step++) {
        Writer writer = writers.get(random.nextInt(writers.size()));
        if (random.nextInt(4) == 0) {
          writer.delete(random.nextLong(writer.held + 1));
        } else {
          writer.fill(terms, random.nextInt(2) == 0 ? Use.BULK : Use.RECORDS);
          assertThat(writer.held).as("seed %d", seed).isGreaterThanOrEqualTo(promised - MIB);
          assertThat(free - FileAccount.MARGIN_BYTES)
              .as("seed %d", seed)
              .isBetween(headroom, headroom * 5 / 4);
        }
      }
    }
  }

  @Test
  void shareRemainsWhenTablesHaveTakenTheCommonSpace() {
    var terms = new FileAccount.Terms(800 * MIB, 2, 1);
    free = 400 * MIB;
    Writer writer = new Writer();
    assertThat(writer.fill(terms, Use.BULK)).isEqualTo(75);
    assertThat(writer.fill(terms, Use.RECORDS)).isEqualTo(25);
    writer.delete(75 * MIB);
    assertThat(writer.fill(terms, Use.BULK)).isEqualTo(50);
  }

  @Test
  void repeatedCommandsAndRestartsCannotFillTheFileSystem() {
    free = 3200L * MIB;
    for (int run = 0; run < 50; run++) {
      new Writer().fill(new FileAccount.Terms(800 * MIB, 2, 0), Use.RECORDS);
    }
    assertThat(free).isEqualTo(1000 * MIB + FileAccount.MARGIN_BYTES);
    for (int run = 0; run < 50; run++) {
      new Writer().fill(new FileAccount.Terms(800 * MIB, 2, 1), Use.RECORDS);
    }
    assertThat(free).isEqualTo(200 * MIB);
  }
}
