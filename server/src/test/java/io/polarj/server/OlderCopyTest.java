package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.backup.archive.ClusterRecord;
import io.polarj.platform.disk.Directories;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say about a copy of a target that is consistent, but ends early. */
@NullMarked
@Tag("heavy")
class OlderCopyTest {
  @Test
  void onlyTheClustersRecordShowsThatACopyEndsEarly(@TempDir Path root) throws Exception {
    Path target = root.resolve("target");
    Path data = Files.createDirectory(root.resolve("data"));
    Files.writeString(data.resolve(Settings.FILE), Tool.SMALL + "backup.archive = " + target);
    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data)) {
      tool(data, "backup", "create").done();
    }
    String older = copy(target, root.resolve("older")).toString();
    assertThat(tool(data, "backup", "verify", "--from", older).done().out())
        .contains("is intact", "where its redo archive ends", "includes everything")
        .doesNotContain("warning");

    try (EmbeddedPolarJ _ = EmbeddedPolarJ.start(data)) {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> tool(data, "backup", "verify", "--from", older).done().out(),
              out -> out.contains("warning: the target ends early"));
    }
    Tool verify = tool(data, "backup", "verify", "--from", older);
    assertThat(verify.code()).isOne();
    assertThat(verify.out()).contains("restorable from").doesNotContain("intact");
    assertThat(verify.err()).contains("ends early: the cluster archived redo up to");
    assertThat(tool(root.resolve("plain"), "restore", "--from", older).done().out())
        .contains("the target reaches", "has no record");

    Path never = root.resolve("never");
    assertThat(tool(never, "restore", "--from", older, "--until", "1").err())
        .contains("Nothing was restored into " + never, "would start an empty database");
    assertThat(never).doesNotExist();

    Path restored = Files.createDirectory(root.resolve("restored"));
    copy(data.resolve(ClusterRecord.DIRECTORY), restored.resolve(ClusterRecord.DIRECTORY));
    String refusal = tool(restored, "restore", "--from", older).err();
    assertThat(refusal).contains("ends early", "Nothing was restored");
    String end = refusal.replaceFirst("(?s).*--until (\\d+).*", "$1");
    assertThat(tool(restored, "restore", "--from", older, "--until", end).done().out())
        .contains("restored to LSN " + end, "warning: the target ends early");
    assertThat(restored.resolve(ClusterRecord.DIRECTORY)).doesNotExist();

    Directories.delete(target);
    copy(Path.of(older), target);
    assertThat(tool(data, "backup", "verify").err()).contains("ends early");
  }

  private static Path copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
    return to;
  }

  private static Tool tool(Path data, String... line) {
    return Tool.run(line, "--data", data.toString());
  }
}
