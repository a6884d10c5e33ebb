package io.polarj.pfs.fuse;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.TestVolume;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.fuse.FuseDevice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests controlling a mount from another process, including refused promotions. */
final class MountControlTest {
  @TempDir Path directory;
  @TempDir Path other;
  private final List<Boolean> asked = new ArrayList<>();
  private TestVolume volume;
  private PfsVolume reader;
  private FuseMount mount;

  @BeforeEach
  void mount() throws IOException {
    String missing = FuseDevice.missing();
    assumeTrue(missing == null, missing);
    volume = TestVolume.make(64L << 20);
    reader = volume.mountReader();
    try {
      mount =
          FuseMount.mount(reader, SystemClock.INSTANCE, "test", directory, MountOptions.DEFAULT);
    } catch (IOException e) {
      volume.close();
      assumeTrue(false, "mounting is not allowed here: " + e.getMessage());
    }
    mount.promoteBy(takeOver -> {
      asked.add(takeOver);
      throw new PfsException(Errno.EBUSY, "it is the test's");
    });
  }

  @AfterEach
  void unmount() throws IOException {
    if (mount != null) {
      mount.close();
      reader.close();
      volume.close();
    }
  }

  private String attribute(String name) throws IOException {
    return new String(
        (byte[]) Files.getAttribute(directory, "user:" + name), StandardCharsets.UTF_8);
  }

  private void assertReadOnly() {
    assertThat(Files.isWritable(directory)).isFalse();
    assertThatThrownBy(() -> Files.createFile(directory.resolve("f")))
        .hasMessageContaining("Read-only file system");
  }

  @Test
  void refusedPromotionReportsTheReasonAndStaysReadOnly() throws IOException {
    MountControl control = MountControl.of(directory);
    assertThatThrownBy(() -> control.promote(false))
        .hasMessage(
            "it is the test's; use `polarj pfs promote --take-over` to take the volume over");
    assertReadOnly();
    assertThatThrownBy(() -> control.promote(true)).hasMessage("it is the test's");
    assertReadOnly();
    assertThat(asked).containsExactly(false, true);
  }

  /** Follows the documented procedure, with the JDK in place of setfattr. */
  @Test
  void promotionWorksThroughExtendedAttributes() throws Exception {
    assertThat(attribute("polarfs.access")).isEqualTo("ro");
    byte[] wanted = "rw,take-over".getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> Files.setAttribute(directory, "user:polarfs.access", wanted))
        .hasMessageContaining("Read-only file system");
    run("mount", "-i", "-o", "remount,rw", directory.toString());
    assertThatThrownBy(() -> Files.createFile(directory.resolve("f")))
        .as("the kernel allows it, but the file system refuses")
        .hasMessageContaining("Read-only file system");
    Files.setAttribute(directory, "user:polarfs.access", wanted);
    Awaitility.await().atMost(1, MINUTES).until(() -> attribute("polarfs.access").equals("ro"));
    assertThat(attribute("polarfs.refusal")).isEqualTo("it is the test's");
    assertThat(asked).containsExactly(true);
  }

  /** Containers use bind mounts. */
  @Test
  void bindMountsAreReadOnlyForAsLongAsTheFileSystemIs() throws Exception {
    byte[] wanted = "rw".getBytes(StandardCharsets.UTF_8);
    run("mount", "--bind", directory.toString(), other.toString());
    try {
      assertThatThrownBy(() -> Files.setAttribute(other, "user:polarfs.access", wanted))
          .hasMessageContaining("Read-only file system");
      FuseDevice.remount(directory, false);
      Files.setAttribute(other, "user:polarfs.access", wanted);
    } finally {
      run("umount", other.toString());
    }
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  @Test
  void operationsAreCounted() throws IOException {
    Path writable = Files.createDirectory(other.resolve("writable"));
    try (FuseMount writer =
        FuseMount.mount(
            volume.mounted(), SystemClock.INSTANCE, "test", writable, MountOptions.DEFAULT)) {
      Path f = Files.writeString(writable.resolve("f"), "twelve bytes");
      Files.writeString(f, "!", StandardOpenOption.APPEND);
      assertThat(f).hasContent("twelve bytes!");
      assertThatThrownBy(() -> Files.delete(writable.resolve("g")))
          .isInstanceOf(NoSuchFileException.class);
      assertThat(MountControl.of(writable).stats().lines().map(line -> line.split(" +", 5)))
          .extracting(line -> line[0] + " " + line[1] + " " + line[2] + " " + line[3])
          .contains("create 1 0 0", "write 1 0 12", "append 1 0 1", "lookup 2 2 0")
          .anyMatch(line -> line.matches("read \\d+ 0 13"));
    }
  }
}
