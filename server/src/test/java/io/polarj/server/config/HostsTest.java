package io.polarj.server.config;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class HostsTest {
  @Test
  void onlyTheReadersOfATopologyKnowItsKind() {
    JavaClasses server =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.polarj.server");
    String kinds = "OneHost|SeveralHosts|OneHostPlan|MultiHostPlan";
    String reason = "a difference between one host and several is a method of Hosts or HostPlan";
    classes()
        .that()
        .haveNameMatching(named(kinds))
        .should()
        .bePackagePrivate()
        .andShould()
        .onlyHaveDependentClassesThat()
        .haveNameMatching(named(kinds + "|ClusterIdentity|TopologyFile|TopologySource"))
        .because(reason)
        .check(server);
    noClasses()
        .that()
        .haveNameNotMatching(named("Settings|TopologySource|UpCommand|ContainerCommand"))
        .should()
        .callMethod(ClusterIdentity.class, "hostName", Path.class)
        .because(reason)
        .check(server);
    methods()
        .that()
        .areDeclaredInClassesThat()
        .haveNameMatching(named("Hosts|HostPlan|ClusterIdentity"))
        .and()
        .haveRawReturnType(boolean.class)
        .should()
        .haveNameMatching("equals|usesLog|isBranch|runs|owns|awaits")
        .because(reason)
        .check(server);
  }

  private static String named(String simpleNames) {
    return ".*\\.(" + simpleNames + ")(\\$.*)?";
  }

  @ParameterizedTest
  @CsvSource({"POLARFS, format=1, format=2", "LOG, format=3, format=3"})
  void identityFilesKeepTheirReleasedForm(
      StorageMode mode, String one, String several, @TempDir Path data) throws IOException {
    assertThat(stored(new ClusterIdentity(0xf00d, "127.0.0.1", 4100, 3).withMode(mode), data))
        .containsExactly(
            "chunkservers=3",
            "cluster.id=f00d",
            one,
            "internal.host=127.0.0.1",
            "internal.port=4100");
    ClusterIdentity host = TopologyFile.parse(data, TopologyFileTest.TOPOLOGY).identity("b");
    assertThat(stored(host.withMode(mode), data))
        .containsExactly("cluster.id=f00d", several, "host.id=7", "host.name=b", "port=4000");
  }

  private static String[] stored(ClusterIdentity identity, Path data) throws IOException {
    identity.write(data);
    return Files.readAllLines(data.resolve(ClusterIdentity.FILE)).stream()
        .filter(line -> !line.startsWith("#"))
        .toArray(String[]::new);
  }
}
