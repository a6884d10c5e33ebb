package io.polarj.pfs.nio;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.volume.TestVolume;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Runs the same program on a volume and on a local directory with the JDK's default provider. The
 * results must match, including exception types and the files they name.
 */
final class BothProviders implements AutoCloseable {
  private final Path local;
  private final TestVolume volume;
  private final FileSystem fileSystem;

  BothProviders(Path local) throws IOException {
    this.local = local;
    this.volume = TestVolume.make(64L << 20);
    this.fileSystem = PolarFileSystemProvider.mounted("contract", volume.mounted());
    Files.createDirectories(fileSystem.getPath("/root"));
  }

  @Override
  public void close() throws IOException {
    fileSystem.close();
    volume.close();
  }

  @FunctionalInterface
  interface Program {
    void run(Outcomes out) throws Exception;
  }

  void same(Program program) throws Exception {
    Outcomes ofJdk = new Outcomes(local);
    program.run(ofJdk);
    Outcomes ofPolarFs = new Outcomes(fileSystem.getPath("/root"));
    program.run(ofPolarFs);
    List<String> different = new ArrayList<>();
    for (int i = 0; i < Math.min(ofJdk.seen().size(), ofPolarFs.seen().size()); i++) {
      if (!ofJdk.seen().get(i).equals(ofPolarFs.seen().get(i))) {
        different.add("JDK: " + ofJdk.seen().get(i) + "; PolarFS: " + ofPolarFs.seen().get(i));
      }
    }
    assertThat(different).isEmpty();
    assertThat(ofPolarFs.seen()).isNotEmpty().hasSameSizeAs(ofJdk.seen());
  }

  static String text(Path path) throws IOException {
    return Files.readString(path);
  }

  static NavigableSet<String> names(Stream<Path> paths) {
    try (paths) {
      NavigableSet<String> names = new TreeSet<>();
      paths.forEach(path -> names.add(path.toString()));
      return names;
    }
  }
}
