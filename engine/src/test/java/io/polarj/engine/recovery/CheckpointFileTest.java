package io.polarj.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.Timelines;
import io.polarj.pfs.local.LocalFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class CheckpointFileTest {
  private static final int SLOT_BYTES = 4096;

  private final Random random = new Random(1);

  @TempDir Path directory;

  private Checkpoint write(long sequence) throws IOException {
    byte[] payload = new byte[sequence == 1 ? CheckpointFile.MAX_PAYLOAD : random.nextInt(100)];
    random.nextBytes(payload);
    Timelines timelines = Timelines.initial(random.nextLong());
    for (int fork = random.nextInt(4); fork < 3; fork++) {
      timelines = timelines.fork(random.nextLong(), 1000L * (fork + 1));
    }
    long[] fields = random.longs(6, 1, Long.MAX_VALUE).toArray();
    Checkpoint checkpoint =
        new Checkpoint(
            sequence, fields[0], fields[1], fields[2], fields[3], fields[4], payload, timelines,
            fields[5]);
    try (LocalFileSystem files = new LocalFileSystem(directory, false)) {
      CheckpointFile.write(files, checkpoint);
    }
    return checkpoint;
  }

  private Checkpoint read() throws IOException {
    try (LocalFileSystem files = new LocalFileSystem(directory, false)) {
      return CheckpointFile.read(files);
    }
  }

  @Test
  void everyFieldOfTheNewestCheckpointIsReadBack() throws IOException {
    for (long sequence = 1; sequence < 8; sequence++) {
      Checkpoint written = write(sequence);
      assertThat(read()).usingRecursiveComparison().isEqualTo(written);
    }
  }

  @Test
  void aSlotThatIsDamagedOrCutDoesNotCount() throws IOException {
    write(2);
    write(3);
    Path file = directory.resolve("checkpoint");
    byte[] intact = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(intact, 2 * SLOT_BYTES - 1));
    assertThat(read().sequence()).isEqualTo(2);
    for (int at = 0; at < SLOT_BYTES; at += 1 + at / 8) {
      byte[] damaged = intact.clone();
      damaged[SLOT_BYTES + at] ^= 1;
      Files.write(file, damaged);
      assertThat(read().sequence()).as("damage at %d", at).isEqualTo(2);
      damaged[at] ^= 1;
      Files.write(file, damaged);
      assertThatThrownBy(this::read).isInstanceOf(EngineException.Corruption.class);
    }
  }
}
