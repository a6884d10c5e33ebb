package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The root pom has the version. The files that the build cannot fill in must repeat it. */
@NullMarked
class VersionTest {
  @Test
  void theProgramReportsTheVersionOfThePom() throws IOException {
    assertThat(Tool.run("--version").out().strip()).isEqualTo("PolarJ " + versionOfThePom());
  }

  @ParameterizedTest
  @CsvSource({
    "deploy/helm/Chart.yaml, '(?m)^(?:appV|v)ersion: '",
    "deploy/helm/values.yaml, 'image: polarj:'",
    "deploy/compose.yaml, '-polarj:'",
    "docs/operators/CONTAINERS.md, '[ \"]polarj:'",
    "docs/operators/KUBERNETES.md, '/polarj:'",
    "example/README.md, '<version>'",
    "README.md, 'Version '"
  })
  void aCopyEqualsTheVersionOfThePom(String file, String prefix) throws IOException {
    assertThat(versionsAfter(prefix, file)).as(file).containsOnly(versionOfThePom());
  }

  private static String versionOfThePom() throws IOException {
    return versionsAfter("<version>", "pom.xml").getFirst();
  }

  private static List<String> versionsAfter(String prefix, String file) throws IOException {
    return Pattern.compile(prefix + "(\\d+(?:\\.\\d+)+(?:-\\w+)?)")
        .matcher(Files.readString(Repository.root().resolve(file)))
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
