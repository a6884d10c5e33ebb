package io.polarj;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Locates the checkout for tests that read its sources and documents. */
public final class Repository {
  private static final Pattern MODULE = Pattern.compile("<module>([\\w-]+)</module>");

  private Repository() {}

  public static Path root() {
    Path root = Path.of("").toAbsolutePath();
    while (!Files.exists(root.resolve("polarj")) || !Files.exists(root.resolve("pom.xml"))) {
      root = root.getParent();
      assertThat(root).as("the folder of the script polarj and of the root pom").isNotNull();
    }
    return root;
  }

  static List<Path> modules() throws IOException {
    Path root = root();
    return MODULE
        .matcher(Files.readString(root.resolve("pom.xml")))
        .results()
        .map(module -> root.resolve(module.group(1)))
        .toList();
  }
}
