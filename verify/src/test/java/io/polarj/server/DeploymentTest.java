package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.disk.Directories;
import io.polarj.server.config.Settings;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands and probes of the Helm chart and the Compose file in network namespaces, as the
 * image's user. A name resolves only while its container runs. Other lookups wait for a DNS server
 * that never answers.
 */
@Tag("system")
@Tag("exclusive")
@ExtendWith(JvmCaches.class)
@Tag("nightly")
@NullMarked
final class DeploymentTest {
  private static final String SETTINGS = Tool.SMALL_SIZES + Site.SHARED_MACHINE;
  private static final int PRIMARY_PORT = 3306;
  private static final int PROXY_PORT = 3405;

  @Test
  void podsRejoinWithNewAddressesAndEmptyVolumes(@TempDir Path root) throws Exception {
    String values = "processes: false\nsettings:\n" + SETTINGS.replace(" =", ":").indent(2);
    Path file = Files.writeString(root.resolve("values.yaml"), values);
    Files.writeString(root.resolve("chart.yaml"), RenderedChart.render("--values=" + file));
    Files.writeString(root.resolve("defaults.yaml"), RenderedChart.render());
    Sandbox.run(OnKubernetes.class, root);
  }

  @Test
  void composeStarts(@TempDir Path root) throws Exception {
    Files.writeString(
        root.resolve("compose.json"),
        Program.run("docker-compose", "-f", "../deploy/compose.yaml", "config", "--format=json"));
    Sandbox.run(OnDocker.class, root);
  }

  abstract static class Deployment implements Sandbox.Scenario {
    abstract void deploy(TestSite site, Names names, TestImage image) throws Exception;

    @Override
    public void run(Path root) throws Exception {
      Names names = new Names(root);
      TestSite site = new TestSite(root);
      try (var _ = new DatagramSocket(new InetSocketAddress(Site.OUTSIDE, 53))) {
        deploy(site, names, new TestImage(root));
      } catch (Exception | AssertionError e) {
        site.printLogs();
        throw e;
      }
    }
  }

  static final class OnKubernetes extends Deployment {
    @Override
    void deploy(TestSite site, Names names, TestImage image) throws Exception {
      new Pods(site, names, image).run();
    }
  }

  private static String url(SiteHost machine, int port, String password) {
    return "jdbc:mariadb://%s:%d/?user=root&password=%s"
        .formatted(machine.address(), port, password);
  }

  /** The sandbox's name service. */
  static final class Names {
    private final Map<SiteHost, String> published = new HashMap<>();
    private final Path hosts;

    Names(Path root) throws IOException, InterruptedException {
      hosts = root.resolve("hosts");
      write();
      Path resolver =
          Files.writeString(
              root.resolve("resolv.conf"),
              "nameserver " + Site.OUTSIDE + "\nsearch .\noptions timeout:3 attempts:1\n");
      Program.run("mount", "--bind", hosts.toString(), "/etc/hosts");
      Program.run("mount", "--bind", resolver.toString(), "/etc/resolv.conf");
    }

    void publish(SiteHost machine, String names) throws IOException {
      published.put(machine, names);
      write();
    }

    void withdraw(SiteHost machine) throws IOException {
      published.remove(machine);
      write();
    }

    private void write() throws IOException {
      List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
      published.forEach((machine, names) -> lines.add(machine.address() + " " + names));
      Files.write(hosts, lines);
    }
  }

  /** Plays the StatefulSet's controller and the kubelet. */
  private static final class Pods {
    private final TestSite site;
    private final Names names;
    private final TestImage image;
    private final RenderedChart chart;
    private final String password;

    Pods(TestSite site, Names names, TestImage image) throws IOException, InterruptedException {
      this.site = site;
      this.names = names;
      this.image = image;
      chart = read("chart.yaml");
      Path secrets = site.root().resolve("secrets");
      chart.project(secrets);
      int mode =
          chart.statefulSet().requiredAt("/template/spec/volumes/0/projected/defaultMode").asInt();
      Program.run(
          "find",
          secrets.toString(),
          "-type",
          "f",
          "-exec",
          "chmod",
          Integer.toOctalString(mode),
          "{}",
          "+");
      Files.createDirectory(secrets.resolve("another-mount"));
      applyFsGroup(secrets, "g+rX");
      password = chart.secret("db-identity", "root-password");
    }

    /** A volume stays root's, and the kubelet opens it to the pod's group. */
    private void applyFsGroup(Path volume, String mode) throws IOException, InterruptedException {
      JsonNode group = chart.statefulSet().requiredAt("/template/spec/securityContext/fsGroup");
      Program.run("chgrp", "-R", group.asText(), volume.toString());
      Program.run("chmod", "-R", mode, volume.toString());
    }

    private RenderedChart read(String file) throws IOException {
      return RenderedChart.parse(Files.readString(site.root().resolve(file)));
    }

    void run() throws Exception {
      TestContainer first = start("db-0", site.addHost());
      first.machine().awaitOutput("its name does not resolve");
      TestContainer second = start("db-1", site.addHost());
      TestContainer third = start("db-2", site.addHost());
      for (SiteHost machine : site.hosts()) {
        machine.awaitReady();
      }
      TransferLoad load = new TransferLoad(List.of(url(second.machine(), PRIMARY_PORT, password)));
      awaitProbes(third);

      // An update gives a pod a new address, and here a process for each role. DNS lags behind.
      third.machine().stop();
      third.machine().lose();
      TestContainer moved = start("db-2", site.addHost(), read("defaults.yaml").container());
      moved.machine().awaitOutput("cannot connect to");
      load.awaitEveryWriter();
      names.withdraw(third.machine());
      publish("db-2", moved.machine());
      awaitProbes(moved);

      // The founder loses its volume, and returns with the address that db-2 had.
      remove(first);
      Directories.delete(site.root().resolve("db-0"));
      TestContainer replaced = start("db-0", third.machine());
      awaitProbes(replaced);
      load.awaitEveryWriter();
      load.stop();

      // Both returned pods are now needed, and must not wait for the lost one.
      remove(second);
      awaitProbes(replaced);
      for (TestContainer pod : List.of(moved, replaced)) {
        for (int port : List.of(PRIMARY_PORT, PROXY_PORT)) {
          awaitWrite(url(pod.machine(), port, password));
          try (SqlSession sql = SqlSession.open(url(pod.machine(), port, password))) {
            assertThat(load.verify(sql)).isPositive();
          }
        }
      }
      remove(moved);
      remove(replaced);
    }

    private TestContainer start(String name, SiteHost machine) throws Exception {
      publish(name, machine);
      return start(name, machine, chart.container());
    }

    private void publish(String name, SiteHost machine) throws IOException {
      String service = chart.statefulSet().path("serviceName").asText();
      names.publish(machine, "%s.%s.shop.svc.cluster.local %s".formatted(name, service, name));
    }

    private TestContainer start(String name, SiteHost machine, JsonNode spec) throws Exception {
      TestContainer pod =
          new TestContainer(
              image,
              machine,
              name,
              Map.of(
                  spec.requiredAt("/volumeMounts/0/mountPath").asText(), site.root().resolve(name),
                  spec.requiredAt("/volumeMounts/1/mountPath").asText(),
                      site.root().resolve("secrets")),
              Map.of(spec.requiredAt("/env/0/name").asText(), name));
      if (Files.notExists(site.root().resolve(name))) {
        applyFsGroup(Files.createDirectory(site.root().resolve(name)), "g+rwxs");
      }
      machine.start(pod.command(spec.required("args")));
      return pod;
    }

    private void remove(TestContainer pod) throws Exception {
      pod.machine().lose();
      names.withdraw(pod.machine());
    }

    private void awaitProbes(TestContainer pod) throws Exception {
      pod.machine().awaitReady();
      JsonNode spec = chart.container();
      for (String probe : List.of("startupProbe", "readinessProbe")) {
        LongWait.until(probe, () -> pod.passes(spec.path(probe).requiredAt("/exec/command")));
      }
      JsonNode liveness =
          spec.path("ports")
              .valueStream()
              .filter(port -> port.path("name").equals(spec.at("/livenessProbe/tcpSocket/port")))
              .findFirst()
              .orElseThrow();
      new Socket(pod.machine().address(), liveness.path("containerPort").asInt()).close();
      site.log(pod.hostName() + " passes its probes at " + pod.machine().address());
    }
  }

  private static void awaitWrite(String url) {
    Awaitility.await()
        .atMost(LongWait.LIMIT)
        .ignoreExceptions()
        .untilAsserted(() -> {
          try (SqlSession sql = SqlSession.open(url + "&socketTimeout=30000")) {
            sql.run("DROP DATABASE IF EXISTS written", "CREATE DATABASE written");
          }
        });
  }

  /** Plays Compose, which creates all containers before it starts the first. */
  static final class OnDocker extends Deployment {
    @Override
    void deploy(TestSite site, Names names, TestImage image) throws Exception {
      JsonNode services =
          new ObjectMapper()
              .readTree(site.root().resolve("compose.json").toFile())
              .path("services");
      List<SiteHost> machines = List.of(site.addHost(), site.addHost(), site.addHost());
      TestContainer init = create(site, image, machines.getFirst(), services.required("init"));
      List<TestContainer> hosts = new ArrayList<>();
      for (SiteHost machine : machines) {
        hosts.add(create(site, image, machine, services.required("db" + machine.id())));
        names.publish(machine, "db" + machine.id());
      }
      for (int run = 0; run < 2; run++) {
        Program.run(init.command(services.requiredAt("/init/command")));
      }
      for (TestContainer host : hosts) {
        host.machine().start(host.command(services.path(host.hostName()).required("command")));
      }
      for (TestContainer host : hosts) {
        JsonNode service = services.path(host.hostName());
        host.machine().awaitReady();
        List<JsonNode> check =
            service.requiredAt("/healthcheck/test").valueStream().skip(1).toList();
        LongWait.until("the health check", () -> host.passes(check));
        String password =
            Settings.read(site.root().resolve("db1/data")).users().getOrDefault("root", "");
        awaitWrite(url(host.machine(), service.requiredAt("/ports/0/target").asInt(), password));
      }
      site.log("the services of the Compose file take writes");
    }

    private static TestContainer create(
        TestSite site, TestImage image, SiteHost machine, JsonNode service)
        throws IOException, InterruptedException {
      Map<String, Path> mounts = new HashMap<>();
      for (JsonNode volume : service.required("volumes")) {
        Path source = site.root().resolve(volume.path("source").asText());
        String target = volume.path("target").asText();
        image.attach(source, target, volume.at("/volume/nocopy").asBoolean());
        mounts.put(target, source);
      }
      String settings = service.at("/environment/SETTINGS").asText() + SETTINGS;
      return new TestContainer(
          image,
          machine,
          service.path("hostname").asText("localhost"),
          mounts,
          Map.of("SETTINGS", settings));
    }
  }
}
