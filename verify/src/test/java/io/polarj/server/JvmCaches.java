package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives the child processes of this JVM the caches of {@code bin/class-caches}, as an installation
 * has them. A JVM caches only classes from jars, so the class path is copied into an installation
 * first. That takes two minutes, which pays off only over several classes: it is left out when
 * {@code -Dtest} selects the tests.
 */
public final class JvmCaches implements BeforeAllCallback {
  private static final String CLASS_PATH = "java.class.path";
  private static final String CACHES = "polarj.caches";
  private static final Path HOME = Path.of("target", "test-installation").toAbsolutePath();
  private static final Path TEST_CLASSES = Path.of("target", "test-classes").toAbsolutePath();

  @Override
  public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
    if (System.getProperty(CACHES) != null || System.getProperty("test") != null) {
      return;
    }
    install();
    Path caches = HOME.resolve("caches");
    String output = Program.run(HOME.resolve("bin/class-caches").toString(), caches.toString());
    assertThat(output).doesNotContain("will not cover the proxy");
    // A cache is valid for every class path that begins with the one of its training.
    try (Stream<Path> jars = Files.list(HOME.resolve("lib"))) {
      System.setProperty(
          CLASS_PATH,
          Stream.concat(jars.sorted(), Stream.of(TEST_CLASSES))
              .map(Path::toString)
              .collect(Collectors.joining(File.pathSeparator)));
    }
    System.setProperty(CACHES, caches.toString());
  }

  private static void install() throws IOException, InterruptedException {
    Directories.delete(HOME);
    Path lib = Files.createDirectories(HOME.resolve("lib"));
    Program.run("cp", "-a", "../bin", HOME.toString());
    String[] entries = System.getProperty(CLASS_PATH).split(File.pathSeparator, -1);
    for (int i = 0; i < entries.length; i++) {
      Path entry = Path.of(entries[i]);
      Path jar = lib.resolve(i + ".jar");
      if (Files.isRegularFile(entry)) {
        Files.createSymbolicLink(jar, entry);
      } else if (entry.isAbsolute() && !entry.equals(TEST_CLASSES)) {
        pack(entry, jar);
      }
    }
  }

  private static void pack(Path classes, Path jar) {
    int code =
        ToolProvider.findFirst("jar")
            .orElseThrow()
            .run(System.out, System.err, "-c0f", jar.toString(), "-C", classes.toString(), ".");
    assertThat(code).as("exit code of jar for %s", classes).isZero();
  }
}
