package io.polarj.bench.compare;

import io.polarj.bench.jdbc.ClientOptions;
import io.polarj.bench.process.ProcessTree;
import io.polarj.testbed.support.Arguments;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command-line arguments that name servers, their processes and their replicas. */
@NullMarked
final class DeploymentOptions {
  /** The C sysbench would ignore all options of a URL, apart from the credentials. */
  private static final Pattern SERVER =
      Pattern.compile(
          "([^=]+)=(jdbc:(?:mariadb|mysql)://[^/,]+:)(\\d{1,5})"
              + "(/[^?]+(?:[?&](?:user|password)=[^&]*)*)");

  @Parameters(
      arity = "1..*",
      paramLabel = "NAME=URL",
      description =
          "A server on this machine, for example polarj=jdbc:mariadb://127.0.0.1:3406/bench."
              + " Ratios are relative to the first one.")
  private List<String> namedUrls = new ArrayList<>();

  @Option(
      names = "--pids",
      paramLabel = "NAME=PID,...",
      description = "Each server's processes, whose descendants are included. Required.")
  private Map<String, String> pids = new LinkedHashMap<>();

  @Option(
      names = "--replicas",
      paramLabel = "NAME=PORT,...",
      description = "The ports of a server's replicas, whose backlog and counters are included.")
  private Map<String, String> replicaPorts = new LinkedHashMap<>();

  List<Deployment> deployments(ClientOptions client, Arguments arguments) {
    Map<String, Deployment> byName = new LinkedHashMap<>();
    for (String namedUrl : namedUrls) {
      Matcher server = SERVER.matcher(namedUrl);
      arguments.check(
          server.matches(),
          "Specify each server as NAME=jdbc:mariadb://HOST:PORT/DATABASE, with no options other"
              + " than user and password");
      String name = server.group(1);
      arguments.check(!byName.containsKey(name), "Two servers are named '" + name + "'");
      List<Target> members = new ArrayList<>();
      List<Long> ports = new ArrayList<>(List.of(Long.parseLong(server.group(3))));
      ports.addAll(numbers(replicaPorts, name, "--replicas", arguments));
      for (long port : ports) {
        members.add(
            new Target(
                members.isEmpty() ? name : name + "'s replica on port " + port,
                client.endpoint(server.group(2) + port + server.group(4), arguments)));
      }
      byName.put(
          name,
          new Deployment(
              members.getFirst(), members.subList(1, members.size()), processes(name, arguments)));
    }
    Stream.concat(pids.keySet().stream(), replicaPorts.keySet().stream())
        .forEach(
            name -> arguments.check(byName.containsKey(name), "No server is named '" + name + "'"));
    return List.copyOf(byName.values());
  }

  private ProcessTree processes(String name, Arguments arguments) {
    arguments.check(pids.containsKey(name), "Name the processes with --pids " + name + "=PID,...");
    List<ProcessHandle> roots = new ArrayList<>();
    for (long pid : numbers(pids, name, "--pids", arguments)) {
      Optional<ProcessHandle> process = ProcessHandle.of(pid);
      arguments.check(process.isPresent(), "--pids: there is no process " + pid);
      roots.add(process.orElseThrow());
    }
    return ProcessTree.of(roots);
  }

  private static List<Long> numbers(
      Map<String, String> lists, String name, String option, Arguments arguments) {
    String list = lists.get(name);
    if (list == null) {
      return List.of();
    }
    arguments.check(
        list.matches("[1-9]\\d{0,8}(,[1-9]\\d{0,8})*"),
        option + ": '" + list + "' is not a list of positive numbers");
    return Stream.of(list.split(",")).map(Long::valueOf).toList();
  }
}
