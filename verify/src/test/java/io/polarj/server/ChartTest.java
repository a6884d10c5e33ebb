package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.security.ClusterSecurity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Helm renders from the chart. {@link DeploymentTest} runs it. */
@Tag("system")
@NullMarked
final class ChartTest {
  private static RenderedChart chart(String... options) throws Exception {
    return RenderedChart.parse(RenderedChart.render(options));
  }

  @Test
  void podsStartTogetherOnDistinctNodesAndStopOneAtATime() throws Exception {
    RenderedChart chart = chart();
    JsonNode set = chart.statefulSet();
    JsonNode labels = set.requiredAt("/template/metadata/labels");
    JsonNode names = chart.object("Service", set.path("serviceName").asText()).path("spec");
    JsonNode budget = chart.object("PodDisruptionBudget", "db").path("spec");
    JsonNode apart = set.findPath("requiredDuringSchedulingIgnoredDuringExecution");

    assertThat(set.path("podManagementPolicy").asText()).isEqualTo("Parallel");
    assertThat(names.path("publishNotReadyAddresses").asBoolean()).isTrue();
    assertThat(budget.path("maxUnavailable").asInt()).isOne();
    assertThat(labels)
        .isEqualTo(names.path("selector"))
        .isEqualTo(chart.object("Service", "db").at("/spec/selector"))
        .isEqualTo(budget.at("/selector/matchLabels"))
        .isEqualTo(apart.at("/0/labelSelector/matchLabels"));
    assertThat(chart.container().path("image").asText())
        .isEqualTo(Tool.run("--version").out().strip().replace("PolarJ ", "polarj:"));
    assertThat(chart().statefulSet()).as("an upgrade without changes").isEqualTo(set);
    assertThat(chart("--set=settings.binlog=on").statefulSet()).isNotEqualTo(set);
  }

  @Test
  void aHostAcceptsTheGeneratedFilesAndSettingsStayAsWritten(@TempDir Path data) throws Exception {
    Path values =
        Files.writeString(
            data.resolve("values.yaml"),
            """
            settings:
              buffer.pool.size: 1073741824
              user.app.password: 'a\\tb: {{ $c }}'
            """);
    Path files = data.resolve("security");
    chart("--values=" + values).project(files);
    Files.setPosixFilePermissions(
        files.resolve("host.pem"), PosixFilePermissions.fromString("rw-------"));

    Settings settings =
        Settings.read(data, TopologyFile.read(files.resolve(TopologyFile.FILE)), "db-2");

    ClusterSecurity.requireClosed(settings);
    assertThat(settings.get(DatabaseKeys.BUFFER_POOL_SIZE)).isEqualTo(1L << 30);
    assertThat(settings.users()).containsEntry("app", "a\\tb: {{ $c }}");
    assertThat(files.resolve("ca.key")).doesNotExist();
  }

  @Test
  void theProbesOutlastTheDnsCacheAndTheProxysWaitForAPrimary() throws Exception {
    JsonNode container = chart().container();
    JsonNode readiness = container.path("readinessProbe");
    long firstToLastFailure =
        (readiness.path("failureThreshold").asLong() - 1)
            * readiness.path("periodSeconds").asLong();

    assertThat(Duration.ofSeconds(firstToLastFailure))
        .isGreaterThan(Settings.of(new Properties()).get(ClientKeys.PROXY_PRIMARY_WAIT));
    assertThat(container.at("/startupProbe/initialDelaySeconds").asInt()).isGreaterThan(30);
  }

  @Test
  void aPodGetsItsServiceAccountAndSecretsThatOnlyItsGroupCanRead() throws Exception {
    String volumes =
        """
        --set-json=volumes=[{"name": "a", "secret": {"secretName": "a"}},
          {"name": "b", "secret": {"defaultMode": 292}}, {"name": "c", "emptyDir": {}}]\
        """;
    JsonNode pod =
        chart(volumes, "--set=serviceAccountName=backups").statefulSet().at("/template/spec");

    assertThat(pod.path("serviceAccountName").asText()).isEqualTo("backups");
    assertThat(pod.path("volumes").findValuesAsText("defaultMode"))
        .containsExactly("288", "288", "292");
    assertThat(
            chart(volumes, "--set=podSecurityContext=null")
                .statefulSet()
                .findValuesAsText("defaultMode"))
        .containsExactly("288", "292");
  }

  @Test
  void anExistingSecretMakesTheOutputRepeatable() throws Exception {
    String option = "--set=existingSecret=own,clusterId=5f0c";
    assertThat(RenderedChart.render(option)).isEqualTo(RenderedChart.render(option));
  }

  @ParameterizedTest
  @CsvSource({
    "--set=replicas=5, the schema",
    "--set=settings.volume.size=2G, the schema",
    "--set=settings.proxy=off, the chart determines proxy",
    "--set=existingSecret=own, needs clusterId",
    "--is-upgrade, db-identity is missing"
  })
  void aMistakeIsRefused(String option, String message) {
    assertThatThrownBy(() -> RenderedChart.render(option)).hasMessageContaining(message);
  }
}
