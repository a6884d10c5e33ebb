package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.polarj.platform.fuse.FuseDevice;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import io.polarj.server.role.PolarSwitchRole;
import io.polarj.server.role.Role;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code polarj pfs mount} against a cluster. */
@Tag("heavy")
final class PfsMountTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path data;
  @TempDir Path directory;
  @TempDir Path second;

  private final Set<Path> mounted = new HashSet<>();

  /** A mount left by a failed test would keep its directory and its cluster busy. */
  @AfterEach
  void unmountRemaining() throws Exception {
    for (Path left : mounted) {
      new ProcessBuilder("umount", "--lazy", left.toString()).start().waitFor();
    }
  }

  private int pfs(String... arguments) {
    String[] line = new String[arguments.length + 5];
    line[0] = "pfs";
    System.arraycopy(arguments, 0, line, 1, arguments.length);
    System.arraycopy(
        new String[] {"--data", data.toString(), "--volume", "files"}, 0, line, line.length - 4, 4);
    return PolarJ.run(line);
  }

  private CompletableFuture<Integer> mount(Path on, String... options) throws IOException {
    Object before = Files.getFileStore(on).name();
    CompletableFuture<Integer> ended =
        CompletableFuture.supplyAsync(
            () -> {
              String[] line = new String[options.length + 2];
              line[0] = "mount";
              line[1] = on.toString();
              System.arraycopy(options, 0, line, 2, options.length);
              return pfs(line);
            },
            task -> Thread.ofPlatform().daemon().name("mount").start(task));
    mounted.add(on);
    Awaitility.await()
        .atMost(TIMEOUT)
        .until(() -> ended.isDone() || !Files.getFileStore(on).name().equals(before));
    assertThat(ended).as("the mount is there").isNotDone();
    return ended;
  }

  private void unmount(Path from, CompletableFuture<Integer> mount) throws Exception {
    Process umount = new ProcessBuilder("umount", from.toString()).inheritIO().start();
    assertThat(umount.waitFor()).isZero();
    mounted.remove(from);
    assertThat(mount.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isZero();
  }

  private Role startDaemon() {
    ClusterIdentity cluster = ClusterIdentity.read(data);
    Settings settings = Settings.read(data);
    return PolarSwitchRole.start(data, cluster, settings, Networks.separate(cluster, settings));
  }

  /** Runs with and without the host's PolarSwitch daemon. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVolumeIsADirectoryUntilItIsUnmounted(boolean daemon) throws Exception {
    String missing = FuseDevice.missing();
    assumeTrue(missing == null, missing);
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    try (Cluster cluster = new ClusterStart(data, 0, TestPorts.freeBase(), false).run(step -> {});
        Role polarSwitch = daemon ? startDaemon() : null) {
      assertThat(cluster.endpoints()).isNotEmpty();
      assertThat(pfs("mkfs", "--size", "128M")).isZero();
      CompletableFuture<Integer> writing = mount(directory, "--rw");
      Files.createDirectory(directory.resolve("d"));
      Path f = Files.writeString(directory.resolve("d/f"), "by a program");
      Map<String, String> another = Map.of("data", data.toString(), "mode", "rw", "owner", "other");
      assertThatThrownBy(() -> FileSystems.newFileSystem(URI.create("pfs://files/"), another))
          .hasMessageContaining("mounted read-write by");
      CompletableFuture<Integer> reading = mount(second);
      Path seen = second.resolve("d/f");
      assertThat(seen).hasContent("by a program");
      assertThat(Files.isWritable(seen)).isFalse();
      if (polarSwitch != null) {
        Awaitility.await()
            .atMost(TIMEOUT)
            .until(() ->
                Tool.run("status", "--data", data.toString())
                    .out()
                    .contains("serving 2 clients of files,"));
      }
      Files.writeString(f, " and more", StandardOpenOption.APPEND);
      Awaitility.await().atMost(TIMEOUT).until(() -> Files.size(seen) == 21);
      assertThat(seen).hasContent("by a program and more");
      Files.delete(f);
      Awaitility.await().atMost(TIMEOUT).until(() -> !Files.exists(seen));
      unmount(second, reading);
      CompletableFuture<Integer> successor = mount(second, "--rw", "--take-over");
      Files.writeString(second.resolve("mine"), "now");
      assertThatThrownBy(() -> Files.writeString(directory.resolve("late"), "x"))
          .hasMessageContaining("Stale file handle");
      assertThat(second.resolve("late")).doesNotExist();
      unmount(second, successor);
      unmount(directory, writing);
      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void readOnlyMountIsPromotedInPlace() throws Exception {
    String missing = FuseDevice.missing();
    assumeTrue(missing == null, missing);
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    String[] promote = {"pfs", "promote", second.toString()};
    try (Cluster cluster = new ClusterStart(data, 0, TestPorts.freeBase(), false).run(step -> {})) {
      assertThat(cluster.endpoints()).isNotEmpty();
      assertThat(pfs("mkfs", "--size", "128M")).isZero();
      CompletableFuture<Integer> writing = mount(directory, "--rw");
      Files.writeString(directory.resolve("f"), "before");
      CompletableFuture<Integer> standby = mount(second);
      Path f = second.resolve("f");
      try (FileChannel open = FileChannel.open(f, StandardOpenOption.READ)) {
        assertThat(Tool.run(promote))
            .returns(1, Tool::code)
            .extracting(Tool::err, InstanceOfAssertFactories.STRING)
            .contains("volume files: the volume is mounted read-write by 'pfs tool, process ")
            .contains("use `polarj pfs promote --take-over` to take the volume over");
        assertThatThrownBy(() -> Files.writeString(f, "x")).hasMessageContaining("Read-only");
        assertThat(Files.isWritable(f)).isFalse();
        Files.writeString(directory.resolve("g"), "the writer goes on");

        Tool.run(promote, "--take-over").done();
        Files.writeString(f, " and after", StandardOpenOption.APPEND);
        ByteBuffer read = ByteBuffer.allocate(100);
        open.read(read, 0);
        assertThat(new String(read.array(), 0, read.position(), StandardCharsets.UTF_8))
            .isEqualTo("before and after");
      }
      assertThatThrownBy(() -> Files.writeString(directory.resolve("late"), "x"))
          .hasMessageContaining("Stale file handle");
      assertThat(Tool.run("pfs", "promote", directory.toString()).err())
          .containsPattern("another host has taken .* over.* unmount it and mount it again");
      assertThat(Tool.run("pfs", "stats", second.toString()).done().out())
          .containsPattern("append +1 +0 +10 ");
      try (Stream<Path> files = Files.list(second)) {
        assertThat(files)
            .extracting(Path::getFileName)
            .map(Path::toString)
            .containsExactly("f", "g");
      }
      unmount(second, standby);
      unmount(directory, writing);
    }
  }

  @Test
  void promotionIsRefusedWhereNoVolumeIsMounted() {
    assertThat(Tool.run("pfs", "promote", data.toString()).err())
        .contains("promote: " + data + " is not a mount point of `polarj pfs mount`");
  }
}
