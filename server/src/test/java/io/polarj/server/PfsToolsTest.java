package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the output and exit codes of {@code polarj pfs} against a running cluster. */
@Tag("heavy")
@Tag("nightly")
final class PfsToolsTest {
  @TempDir Path data;
  @TempDir Path local;

  private Tool pfs(String... arguments) {
    List<String> line = new ArrayList<>(List.of("pfs"));
    line.addAll(List.of(arguments));
    return Tool.run(line.toArray(String[]::new), "--data", data.toString());
  }

  private Tool data(String tool, String... arguments) {
    List<String> line = new ArrayList<>(List.of(tool, "--volume", "data"));
    line.addAll(List.of(arguments));
    return pfs(line.toArray(String[]::new));
  }

  @Test
  void toolsModifyUserVolumesButNotTheDatabaseVolume() throws IOException {
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL);
    try (Cluster cluster = new ClusterStart(data, 0, TestPorts.freeBase(), false).run(step -> {})) {
      assertThat(cluster.endpoints()).isNotEmpty();
      databaseVolumeIsReadOnly();
      volumeIsCreatedOnce();
      byte[] content = copiesFilesInAndOut();
      copiesTreesInAndOut();
      scriptsStayExecutable();
      errorsAreOneLineWithARemedy();
      renamesAndRemoves();
      showsVolumeInternals();
      mountsThroughNio(content);
      snapshotsAreTakenAndCloned();
      userVolumeIsCheckedAndGrown();
    }
    volumesOfAStoppedClusterAreCheckedByName();
    Tool stopped = pfs("ls");
    assertThat(stopped.code()).isOne();
    assertThat(stopped.err()).contains("not running");
  }

  private void databaseVolumeIsReadOnly() {
    Tool listed = pfs("ls", "-l", "/");
    listed.done();
    assertThat(listed.out()).contains("redo");
    Tool refused = pfs("mkdir", "/mine");
    assertThat(refused.code()).isOne();
    assertThat(refused.err()).startsWith("polarj: mkdir:").contains("'primary'").contains("busy");
    assertThat(pfs("rm", "-r", "/redo").code()).isOne();
    assertThat(pfs("mkfs", "--size", "128M").err()).contains("--volume");
    assertThat(pfs("ls", "/none").err()).contains("ls: /none: No such file or directory");
    assertThat(pfs("frobnicate").code()).isEqualTo(2);
  }

  private void volumeIsCreatedOnce() {
    assertThat(data("ls").err()).contains("data");
    assertThat(data("mkfs", "--size", "128M", "--block-size", "48K").err())
        .contains("power of two");
    assertThat(data("ls").err()).as("no volume was left").contains("there is no volume");
    data("mkfs", "--size", "128M", "--block-size", "256K", "--files", "5000").done();
    Tool again = data("mkfs", "--size", "128M");
    assertThat(again.code()).isOne();
    assertThat(again.err()).contains("data already exists").hasLineCount(1);
    assertThat(data("mkfs", "--size", "many").err()).contains("many");
  }

  private byte[] copiesFilesInAndOut() throws IOException {
    byte[] content = new byte[3_000_123];
    new Random(3).nextBytes(content);
    Path file = Files.write(local.resolve("f"), content);
    data("mkdir", "-p", "/a/b").done();
    data("cp", file.toString(), "pfs:/a").done();
    assertThat(data("cp", file.toString(), "pfs:/a").err()).contains("File exists");
    Tool progress = data("cp", "-f", "--progress", file.toString(), "pfs:/a/f");
    assertThat(progress.code()).isZero();
    assertThat(progress.err()).contains("100 %");
    data("cp", "pfs:/a/f", "pfs:/a/b/g").done();
    data("cp", "pfs:/a/b/g", local.resolve("back").toString()).done();
    assertThat(local.resolve("back")).hasBinaryContent(content);
    assertThat(data("cp", "/a/f", local.resolve("back").toString()).code()).isOne();
    return content;
  }

  private void copiesTreesInAndOut() throws IOException {
    Path tree = Files.createDirectories(local.resolve("tree/deep")).getParent();
    Files.writeString(tree.resolve("deep/f"), "in a tree");
    Files.createSymbolicLink(tree.resolve("link"), Path.of("deep/f"));
    assertThat(data("cp", tree.toString(), "pfs:/").err()).contains("-r copies it");
    Tool progress = data("cp", "-r", "--progress", tree.toString(), "pfs:/");
    assertThat(progress.code()).isZero();
    assertThat(progress.err()).contains("9 B 100 %");
    assertThat(data("ls", "-l", "/tree").out()).containsPattern("(?m)^d .* deep$\\R^l .* link$");
    assertThat(data("stat", "/tree/link").out()).contains("type symbolic link");
    data("cp", "-r", "pfs:/tree", local.resolve("again").toString()).done();
    assertThat(local.resolve("again/deep/f")).hasContent("in a tree");
    assertThat(Files.readSymbolicLink(local.resolve("again/link"))).isEqualTo(Path.of("deep/f"));
    data("cp", "pfs:/tree/link", local + "/single").done();
    assertThat(local.resolve("single")).isRegularFile().hasContent("in a tree");
    Path other = Files.writeString(local.resolve("other"), "through a link");
    data("cp", "-f", other.toString(), "pfs:/tree/link").done();
    assertThat(data("cat", "/tree/link", "/tree/deep/f").out())
        .isEqualTo("through a link".repeat(2));
    data("rm", "-r", "/tree").done();
  }

  private void scriptsStayExecutable() throws IOException {
    Path directory = Files.createDirectory(local.resolve("scripts"));
    Path script = Files.writeString(directory.resolve("run"), "#!/bin/sh\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx--x---"));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("r-x------"));
    data("cp", "-r", directory.toString(), "pfs:/scripts").done();
    data("cp", "pfs:/scripts/run", "pfs:/run").done();
    data("cp", "pfs:/run", local + "/run").done();
    data("cp", "-r", "pfs:/scripts", local + "/scripts-again").done();
    for (String copy : List.of("run", "scripts-again/run")) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(local.resolve(copy))))
          .isEqualTo("rwx--x---");
    }
    Path again = local.resolve("scripts-again");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(again)))
        .isEqualTo("r-x------");
    for (Path closed :
        List.of(directory, again)) { // so that the temporary directory can be deleted
      Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
    }
    data("rm", "-r", "/scripts", "/run").done();
  }

  private void errorsAreOneLineWithARemedy() throws IOException {
    Path large = Files.write(local.resolve("large"), new byte[6 << 20]);
    pfs("mkfs", "--volume", "tiny", "--size", "8M", "--chunk-size", "4M");
    refused(
        "full: ",
        "growfs --volume tiny SIZE",
        pfs("cp", "--volume", "tiny", large.toString(), "pfs:/"));
    assertThat(pfs("ls", "--volume", "tiny").out()).as("no partial file").isEmpty();
    refused("no volume none;", "mkfs", pfs("cp", "--volume", "none", large.toString(), "pfs:/"));
    refused("/none: ", "No such file", data("cp", "/none", "pfs:/"));
    refused("large: ", "with pfs:", data("cp", large.toString(), "/"));
    refused("/none/large: ", "No such file", data("cp", large.toString(), "pfs:/none/large"));
    refused("/none/: ", "no such directory", data("cp", large.toString(), "pfs:/none/"));
    refused(
        "4 replicas", "there are 3", pfs("mkfs", "--volume", "x", "--size=64M", "--replicas=4"));
  }

  private static void refused(String cause, String remedy, Tool tool) {
    assertThat(tool.code()).isOne();
    assertThat(tool.err()).startsWith("polarj: ").contains(cause, remedy).hasLineCount(1);
  }

  private void renamesAndRemoves() {
    assertThat(data("ls", "-R").out()).contains("/a:").contains("/a/b:").contains("g");
    assertThat(data("tree").out()).contains("├── b/").contains("│   └── g");
    assertThat(data("rm", "/a").err()).contains("Is a directory");
    assertThat(data("rm", "/none").err()).contains("No such file");
    data("rm", "-f", "/none").done();
    data("mv", "/a/b/g", "/h").done();
    assertThat(data("stat", "/h").out()).contains("size 3000123");
    data("mkdir", "/moved", "/into").done();
    data("mv", "/moved/", "/into/").done();
    assertThat(data("ls", "/into").out()).isEqualTo("moved/\n");
    data("rm", "-r", "/a/b", "/into/").done();
    refused("root directory", "name its entries", data("rm", "-r", "/a", "/"));
    assertThat(data("ls", "/a").out()).isEqualTo("f\n");
  }

  private void showsVolumeInternals() {
    assertThat(data("map", "/h").out().lines()).isNotEmpty();
    assertThat(data("du", "/").out()).endsWith("\t/\n").contains("\t/a\n");
    assertThat(data("df").out()).contains("4 files");
    assertThat(data("dump").out())
        .contains("blockBytes=262144", "objectCount=10000")
        .contains("anchor");
    assertThat(data("dump", "journal").out()).contains("the journal ends before batch");
    assertThat(data("dump", "metadata").out()).contains("name 'h'").contains("objects in use");
  }

  private void snapshotsAreTakenAndCloned() {
    assertThat(data("snapshot", "--name", "before").code()).isZero();
    data("mv", "/h", "/later").done();
    assertThat(data("ls", "--snapshot", "1").out()).contains("h\n").doesNotContain("later");
    assertThat(data("clone", "copy").err()).contains("--snapshot N");
    refused("no snapshot 9", "snapshot list data", data("cat", "--snapshot", "9", "/h"));
    for (String now : List.of("mkdir", "rm", "growfs", "snapshot")) {
      assertThat(data(now, "--snapshot", "1", "1G").code()).as(now).isEqualTo(2);
    }
    assertThat(data("clone", "--snapshot", "1", "copy").code()).isZero();
    assertThat(pfs("ls", "--volume", "copy").out()).contains("h\n").doesNotContain("later");
    assertThat(data("clone", "--snapshot", "9", "other").code()).isOne();
  }

  private void userVolumeIsCheckedAndGrown() {
    assertThat(data("fsck").out()).contains("2 files").contains("0 findings");
    assertThat(pfs("fsck", "--volume", "none").err()).contains("none");
    assertThat(data("fsck", "--repair").out()).contains("2 files").contains("0 findings");
    assertThat(pfs("fsck", "--repair").err()).contains("'primary'").contains("busy");
    Tool grown = data("growfs", "192M");
    grown.done();
    assertThat(grown.out()).contains("data has 192 MiB").contains("its file system has 1");
    assertThat(data("growfs", "192M").err()).contains("can only grow");
    assertThat(pfs("growfs", "320M").out()).contains("db has 320 MiB").contains("free");
    Tool large = pfs("mkfs", "--volume", "large", "--size", "1G");
    assertThat(large.code()).isZero();
    assertThat(large.err()).startsWith("mkfs: volume large may grow to 1024 MiB").hasLineCount(1);
    assertThat(pfs("growfs", "--volume", "large", "1500M").err())
        .startsWith("growfs: volume large may grow to 1536 MiB");
  }

  private void volumesOfAStoppedClusterAreCheckedByName() {
    Tool repaired = data("fsck", "--repair", "--read-data");
    repaired.done();
    assertThat(repaired.out()).contains("2 files").contains("0 findings");
    Tool checked = Tool.run("check", "--data", data.toString(), "--volume", "data");
    assertThat(checked.out()).contains("volume data: ").contains("all is well");
    assertThat(checked.out()).doesNotContain("volume copy").doesNotContain("opening the database");
    assertThat(Tool.run("check", "--data", data.toString()).out())
        .contains("opening the database")
        .contains("volume copy: ")
        .contains("all is well");
  }

  private void mountsThroughNio(byte[] content) throws IOException {
    URI uri = URI.create("pfs://data/");
    Map<String, String> writing = Map.of("data", data.toString(), "mode", "rw", "owner", "test");
    try (FileSystem mounted = FileSystems.newFileSystem(uri, writing)) {
      assertThat(Files.readAllBytes(Path.of(URI.create("pfs://data/h")))).isEqualTo(content);
      Files.writeString(mounted.getPath("/new"), "by a program");
      Tool refused = data("rm", "/new");
      assertThat(refused.code()).isOne();
      assertThat(refused.err()).contains("'test'");
      assertThat(data("cat", "/new").out()).isEqualTo("by a program");
    }
    data("rm", "/new").done();
    try (FileSystem mounted = FileSystems.newFileSystem(uri, Map.of("data", data.toString()))) {
      assertThat(mounted.isReadOnly()).isTrue();
    }
    org.assertj.core.api.Assertions.assertThatThrownBy(() ->
            FileSystems.newFileSystem(URI.create("pfs://none/"), Map.of("data", data.toString())))
        .isInstanceOf(FileSystemException.class)
        .hasMessageContaining("none");
  }
}
