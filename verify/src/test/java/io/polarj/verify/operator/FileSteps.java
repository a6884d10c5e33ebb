package io.polarj.verify.operator;

import static io.polarj.verify.operator.Step.Theme.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.server.config.ClusterIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The operator's own files, on any volume, including those that hold a database. */
@NullMarked
final class FileSteps {
  static final List<Step> STEPS =
      List.of(
          Step.of(
              FILES,
              4,
              FileSteps::format,
              "pfs mkfs --volume --size --chunk-size --replicas --block-size --files"),
          Step.of(FILES, 8, FileSteps::copy, "pfs cp --volume -r -f"),
          Step.of(FILES, 4, FileSteps::move, "pfs mv --volume"),
          Step.of(FILES, 3, FileSteps::remove, "pfs rm --volume -r -f"),
          Step.of(FILES, 1, FileSteps::makeDirectory, "pfs mkdir --volume -p"),
          Step.of(FILES, 2, FileSteps::repair, "pfs fsck --volume --repair --read-data"));

  private FileSteps() {}

  /** An existing file system must survive. */
  private static void format(Estate estate, Call call) {
    Site site = estate.anyRunning();
    String name = VolumeSteps.anyName(estate);
    call.option("--volume", name)
        .option("--size", VolumeSteps.CHUNK_BYTES)
        .option("--chunk-size", VolumeSteps.CHUNK_BYTES);
    if (estate.oneIn(2)) {
      call.option("--replicas", 3).option("--block-size", "16K").option("--files", 100);
    }
    if (call.run(site)) {
      site.volumes.putIfAbsent(name, new Volume(name, Content.NONE));
    }
  }

  /** Rarely one that a node serves, because the refusal takes seconds. */
  private static Volume anyVolume(Estate estate, Call call, Site site, Predicate<Volume> kind) {
    boolean served = estate.oneIn(20);
    Volume volume =
        estate.any(
            site.volumes.values().stream()
                .filter(kind)
                .filter(each -> served || each != site.database)
                .toList());
    if (!served) {
      InstanceSteps.unmount(call, site, volume);
    }
    call.option("--volume", volume.name);
    return volume;
  }

  private static void copy(Estate estate, Call call) throws IOException {
    Site site = estate.anyRunning();
    Volume volume = anyVolume(estate, call, site, _ -> true);
    String path = estate.any(Content.PATHS);
    String text = "text " + estate.below(1_000_000);
    boolean replace = estate.oneIn(2);
    Path local = Files.writeString(estate.root.resolve("file"), text);
    if (call.subject(local)
            .subject("pfs:" + path)
            .flag("-f", replace)
            .flag("-r", estate.oneIn(4))
            .run(site)
        && (replace || !volume.content.files().containsKey(path))) {
      volume.content = volume.content.withFile(path, text);
    }
  }

  private static void move(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Volume volume = anyVolume(estate, call, site, each -> !each.content.files().isEmpty());
    Map.Entry<String, String> file = estate.any(volume.content.files().entrySet());
    String to = estate.any(Content.PATHS);
    if (call.subject(file.getKey()).subject(to).run(site)) {
      volume.content = volume.content.withFile(file.getKey(), null).withFile(to, file.getValue());
    }
  }

  private static void remove(Estate estate, Call call) {
    Site site = estate.anyRunning();
    Volume volume = anyVolume(estate, call, site, each -> !each.content.files().isEmpty());
    String path = estate.oneIn(5) ? "/" : estate.any(volume.content.files().keySet());
    if (call.subject(path).flag("-r", estate.oneIn(2)).flag("-f", estate.oneIn(2)).run(site)) {
      volume.content = volume.content.withFile(path, null);
    }
  }

  private static void makeDirectory(Estate estate, Call call) {
    Site site = estate.anyRunning();
    anyVolume(estate, call, site, _ -> true);
    call.subject("/directory").flag("-p", estate.oneIn(2)).run(site);
  }

  /** Also on a stopped cluster. */
  private static void repair(Estate estate, Call call) {
    Site site =
        estate.any(
            estate.sites.stream().filter(each -> ClusterIdentity.read(each.data) != null).toList());
    Volume volume = anyVolume(estate, call, site, _ -> true);
    if (!call.flag("--repair", true).flag("--read-data", estate.oneIn(2)).run(site)
        && !volume.content.equals(Content.NONE)) {
      assertThat(call.refusal()).as("the findings of fsck").doesNotStartWith("exit code");
    }
  }
}
