package io.polarj.verify.sim.coverage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.lock.MetadataMode;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jacoco.core.JaCoCo;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.Type;

@NullMarked
class BranchCoverageTest {
  private static final String METHOD = "engine.lock.MetadataMode#isDdl: ";

  @Test
  void theReportListsTheBranchesThatNoRunHasReached(@TempDir Path directory) throws Exception {
    Path classes = BranchCoverage.instrumentInto(directory.resolve("classes"));
    BranchCoverage coverage = BranchCoverage.in(directory.resolve("records"));
    Path unreached = directory.resolve("records").resolve(BranchCoverage.UNREACHED);

    coverage.report();
    assertThat(unreached).content().contains(METHOD + "2 of 2 branches, never runs");

    run(classes, MetadataMode.SHARED_READ, coverage.newRecord(1));
    assertThat(coverage.report()).anyMatch(line -> line.matches(" +all +1 of .*"));
    assertThat(unreached).content().containsPattern(METHOD + "1 of 2 branches, lines \\d+\n");

    run(classes, MetadataMode.EXCLUSIVE, coverage.newRecord(1));
    assertThat(coverage.report()).anyMatch(line -> line.matches(" +engine.lock +2 of .*"));
    assertThat(unreached)
        .content()
        .doesNotContain(METHOD)
        .contains("proxy.routing.", "replication.replica.");
  }

  @Test
  void aFileIsRefusedAsTheDirectory(@TempDir Path directory) throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertThatThrownBy(() -> BranchCoverage.in(file))
        .hasMessageStartingWith("--coverage must name");
  }

  /** Calls the method with probes of its own, as a seed's JVM would. */
  private static void run(Path classes, MetadataMode mode, Path record) throws Exception {
    URL[] path = {
      classes.toUri().toURL(), sourceOf(Probes.class), sourceOf(JaCoCo.class), sourceOf(Type.class)
    };
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      Class<?> type = loader.loadClass(MetadataMode.class.getName());
      Method method = type.getDeclaredMethod("isDdl");
      method.setAccessible(true);
      method.invoke(type.getField(mode.name()).get(null));
      loader.loadClass(Probes.class.getName()).getMethod("write", Path.class).invoke(null, record);
    }
  }

  private static URL sourceOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }
}
