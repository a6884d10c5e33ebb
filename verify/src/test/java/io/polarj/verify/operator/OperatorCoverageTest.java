package io.polarj.verify.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.polarctrl.admin.AdminServer;
import io.polarj.server.PolarJ;
import io.polarj.server.cluster.JavaCommand;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.console.WebConsole;
import io.polarj.server.role.Networks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Walks the command tree and the admin routes, so that none can be missing from the histories. */
@NullMarked
final class OperatorCoverageTest {
  private static final List<String> FORMS =
      Step.all().stream().flatMap(step -> step.forms().stream()).toList();
  private static final List<String> EXEMPT =
      Stream.concat(
              Exemptions.READ_ONLY.stream(),
              Exemptions.CHANGING.values().stream().flatMap(List::stream))
          .toList();
  private static final List<String> EXEMPT_OPTIONS =
      Exemptions.OPTIONS.values().stream().flatMap(List::stream).toList();

  @Test
  void everyCommandOptionAndRouteHasAStepOrAReason(@TempDir Path data) {
    assertThat(uncovered(new CommandLine(PolarJ.class), routes(data)))
        .as("these need a form in one of the *Steps classes, or else a reason in Exemptions")
        .isEmpty();
  }

  @Test
  void aNewCommandOptionOrRouteIsReported() {
    CommandLine program = new CommandLine(PolarJ.class);
    CommandLine cold = Objects.requireNonNull(program.getSubcommands().get("cold"));
    cold.addSubcommand("wipe", CommandSpec.create());
    Objects.requireNonNull(cold.getSubcommands().get("prune"))
        .getCommandSpec()
        .addOption(OptionSpec.builder("--all").build());
    assertThat(uncovered(program, Set.of("POST /v1/wipe")))
        .contains("cold wipe", "cold prune --all", "POST /v1/wipe");
  }

  @Test
  void everyStepAndReasonIsAboutSomethingThatExists(@TempDir Path data) {
    Set<String> names = new TreeSet<>(routes(data));
    Set<String> options = new TreeSet<>();
    commands(new CommandLine(PolarJ.class))
        .forEach((name, command) -> {
          names.add(name);
          command.options().forEach(option -> options.addAll(spellings(name, option)));
        });
    assertThat(FORMS.stream().flatMap(Step::features))
        .allMatch(each -> names.contains(each) || options.contains(each));
    assertThat(EXEMPT)
        .allMatch(entry -> names.stream().anyMatch(name -> matches(entry, name)), "exists")
        .noneMatch(
            entry -> FORMS.stream().anyMatch(form -> matches(entry, Step.name(form))),
            "has a step");
    assertThat(EXEMPT_OPTIONS).isSubsetOf(options);
    assertThat(Exemptions.READ_ONLY).noneMatch(name -> name.startsWith("POST"));
  }

  private static List<String> uncovered(CommandLine program, Set<String> routes) {
    Set<String> generated = FORMS.stream().flatMap(Step::features).collect(Collectors.toSet());
    Map<String, CommandSpec> commands = commands(program);
    List<String> missing = new ArrayList<>();
    Stream.concat(commands.keySet().stream(), routes.stream())
        .filter(name ->
            !generated.contains(name) && EXEMPT.stream().noneMatch(entry -> matches(entry, name)))
        .forEach(missing::add);
    commands.forEach((name, command) -> {
      for (OptionSpec option : command.options()) {
        if (generated.contains(name)
            && spellings(name, option).stream()
                .noneMatch(each -> generated.contains(each) || EXEMPT_OPTIONS.contains(each))) {
          missing.add(name + " " + option.longestName());
        }
      }
    });
    return missing;
  }

  private static List<String> spellings(String command, OptionSpec option) {
    return Stream.of(option.names())
        .flatMap(name -> Stream.of(name, command + " " + name))
        .toList();
  }

  private static boolean matches(String entry, String name) {
    return entry.endsWith("*")
        ? name.startsWith(entry.substring(0, entry.length() - 1))
        : entry.equals(name);
  }

  /** Every command that can run, including the hidden ones. */
  private static Map<String, CommandSpec> commands(CommandLine parent) {
    Map<String, CommandSpec> found = new TreeMap<>();
    for (CommandLine command : parent.getSubcommands().values()) {
      Object code = command.getCommand();
      if (command.getSubcommands().isEmpty()
          || code instanceof Runnable
          || code instanceof Callable) {
        found.put(
            command.getCommandSpec().qualifiedName().replaceFirst("^polarj ", ""),
            command.getCommandSpec());
      }
      found.putAll(commands(command));
    }
    return found;
  }

  private static Set<String> routes(Path data) {
    ClusterIdentity cluster = new ClusterIdentity(1, "127.0.0.1", 1000, 3);
    Settings settings = Settings.read(data);
    return AdminServer.routes(
        new WebConsole(
            data, cluster, settings, Networks.separate(cluster, settings), JavaCommand::tool));
  }
}
