package io.polarj.platform.spill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpillFileTest {
  @TempDir Path directory;

  @Test
  void readerFollowsTheWriterAndSeeks() {
    Random random = new Random(1);
    List<Long> positions = new ArrayList<>();
    List<Long> numbers = new ArrayList<>();
    try (SpillFile file = new SpillSpace(directory, Long.MAX_VALUE).newFile()) {
      SpillReader reader = file.reader();
      for (int i = 0; i < 2_000; i++) {
        byte[] bytes = new byte[random.nextInt(i % 100 == 0 ? 100_000 : 100)];
        random.nextBytes(bytes);
        positions.add(file.size());
        numbers.add(i == 0 ? Long.MIN_VALUE : random.nextLong() >> random.nextInt(64));
        assertThat(reader.hasRemaining()).isFalse();
        file.writeLong(numbers.getLast());
        file.writeBytes(bytes);
        assertThat(reader.readLong()).isEqualTo(numbers.getLast());
        assertThat(reader.readBytes()).isEqualTo(bytes);
      }
      for (int i = 0; i < 2_000; i++) {
        int record = random.nextInt(positions.size());
        reader.seek(positions.get(record));
        assertThat(reader.readLong()).isEqualTo(numbers.get(record));
      }
    }
  }

  @Test
  void filesOnASharedDiskLeaveLittleForTheKernelToWriteAtOnce() {
    SpillSpace shared = new SpillSpace(directory, Long.MAX_VALUE, 1);
    byte[] record = new byte[1 << 20];
    try (SpillFile first = shared.newFile();
        SpillFile second = shared.newFile()) {
      for (int i = 0; i < 40; i++) {
        first.writeBytes(record);
        second.writeBytes(record);
      }
      assertThat(first.unsyncedBytes()).isBetween(7L << 20, 9L << 20);
      assertThat(second.unsyncedBytes()).isBetween(7L << 20, 9L << 20);
    }
  }

  @Test
  void openFileHasNoNameSoACrashLeavesNothing() {
    SpillSpace space = new SpillSpace(directory.resolve("new"), Long.MAX_VALUE);
    try (SpillFile file = space.newFile()) {
      file.writeBytes(new byte[100_000]);
      assertThat(space.openFiles()).isOne();
      assertThat(space.directory()).isEmptyDirectory();
    }
  }

  @Test
  void firstFileRemovesANameThatACrashLeftBehind() throws IOException {
    Path leftover = Files.createFile(directory.resolve("polarj-spill-0"));
    Path other = Files.createFile(directory.resolve("other"));
    try (MappedLongs longs = new SpillSpace(directory, Long.MAX_VALUE).newLongs()) {
      longs.grow(1);
    }
    assertThat(leftover).doesNotExist();
    assertThat(other).exists();
  }

  @Test
  void limitIsSharedAndReleasedOnClose() {
    SpillSpace space = new SpillSpace(directory, 200_000);
    try (SpillFile first = space.newFile();
        SpillFile second = space.newFile()) {
      first.writeBytes(new byte[150_000]);
      assertThatThrownBy(() -> second.writeBytes(new byte[150_000]))
          .isInstanceOfSatisfying(SpillException.class, e -> assertThat(e.outOfSpace()).isTrue())
          .hasMessageContaining("raise spill.limit");
    }
    assertThat(space.usedBytes()).isZero();
  }

  @Test
  void writesStopBeforeTheDiskIsFull() {
    try (SpillFile file = new SpillSpace(directory, Long.MAX_VALUE, 1L << 60).newFile()) {
      assertThatThrownBy(() -> file.writeBytes(new byte[5 << 20]))
          .hasMessageContaining("free some space or change spill.directory");
    }
  }

  @Test
  void unusableDirectoryIsNamed() throws IOException {
    Path notADirectory = Files.createFile(directory.resolve("file"));
    try (SpillFile file = new SpillSpace(notADirectory, Long.MAX_VALUE).newFile()) {
      assertThatThrownBy(() -> file.writeBytes(new byte[100_000]))
          .hasMessageContaining("cannot create a temporary file in " + notADirectory);
    }
  }
}
