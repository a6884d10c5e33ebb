package io.polarj.server;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders picocli's model of the program as Markdown. Hidden commands and options are left out, and
 * an option that all commands of a group share is listed once, with the group.
 */
final class CommandReference {
  private static final int WIDTH = 100;

  private final StringBuilder page = new StringBuilder();

  private CommandReference() {}

  static String of(CommandLine program) {
    List<CommandSpec> commands = subcommands(program.getCommandSpec());
    CommandReference reference = new CommandReference();
    reference.index(commands);
    commands.forEach(reference::group);
    return reference.page.toString();
  }

  private void index(List<CommandSpec> commands) {
    page.append("| Command | Purpose |\n|---|---|\n");
    for (CommandSpec command : commands) {
      String purpose = String.join(" ", command.usageMessage().description());
      String firstSentence = purpose.split("(?<=\\.) ", 2)[0].replace("|", "\\|");
      page.append("| [`%1$s`](#polarj-%1$s) | %2$s |\n".formatted(command.name(), firstSentence));
    }
  }

  private void group(CommandSpec group) {
    List<CommandSpec> members = descendants(group).toList();
    List<OptionSpec> shared = sharedOptions(members);
    section("##", group, shared);
    if (!shared.isEmpty()) {
      page.append("\nOptions of all `%s` commands:\n".formatted(group.qualifiedName()));
      block(help(shared.getFirst().command()).optionListExcludingGroups(shared));
    }
    members.forEach(member -> section("###", member, shared));
  }

  private static List<OptionSpec> sharedOptions(List<CommandSpec> members) {
    List<CommandSpec> leaves = members.stream().filter(m -> subcommands(m).isEmpty()).toList();
    if (leaves.size() < 2) {
      return List.of();
    }
    List<OptionSpec> shared = new ArrayList<>(options(leaves.getFirst()));
    for (CommandSpec leaf : leaves) {
      shared.removeIf(option -> !contains(options(leaf), option));
    }
    return shared;
  }

  private void section(String level, CommandSpec command, List<OptionSpec> shared) {
    List<OptionSpec> own = options(command).stream().filter(o -> !contains(shared, o)).toList();
    Help help = help(command);
    // picocli also marks the parameters that have a default as required.
    String parameters = help.parameterList().replaceAll("(?m)^\\*", " ");
    page.append("\n%s %s\n".formatted(level, command.qualifiedName()));
    block(
        help.abbreviatedSynopsis()
            + "\n"
            + help.description()
            + "\n"
            + parameters
            + help.optionListExcludingGroups(own)
            + help.optionListGroupSections()
            + help.footer());
  }

  private void block(String text) {
    page.append("\n```\n").append(text.stripTrailing().replaceAll(" +\n", "\n")).append("\n```\n");
  }

  private static Help help(CommandSpec command) {
    command.usageMessage().autoWidth(false).width(WIDTH).requiredOptionMarker('*');
    return new Help(command, Help.defaultColorScheme(Help.Ansi.OFF));
  }

  private static boolean contains(List<OptionSpec> options, OptionSpec option) {
    return options.stream().map(CommandReference::text).anyMatch(text(option)::equals);
  }

  private static String text(OptionSpec option) {
    return option.longestName() + " " + String.join(" ", option.description());
  }

  private static List<OptionSpec> options(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
        .toList();
  }

  private static Stream<CommandSpec> descendants(CommandSpec command) {
    return subcommands(command).stream()
        .flatMap(member -> Stream.concat(Stream.of(member), descendants(member)));
  }

  /** A command appears in picocli's map once for each alias. */
  private static List<CommandSpec> subcommands(CommandSpec command) {
    return command.subcommands().values().stream()
        .distinct()
        .map(CommandLine::getCommandSpec)
        .filter(member -> !member.usageMessage().hidden())
        .toList();
  }
}
