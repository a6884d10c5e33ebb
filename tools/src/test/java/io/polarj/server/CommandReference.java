package io.polarj.server;

import static java.util.stream.Collectors.joining;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Renders the visible commands as a Markdown index, with the first sentence of each one's help. */
@NullMarked
final class CommandReference {
  private CommandReference() {}

  static String of(CommandLine program) {
    return descendants(program.getCommandSpec()).map(CommandReference::line).collect(joining());
  }

  private static String line(CommandSpec command) {
    String name = command.qualifiedName().split(" ", 2)[1];
    String help = String.join(" ", command.usageMessage().description());
    String indent = name.contains(" ") ? "  " : "";
    return "%s- `%s`: %s\n".formatted(indent, name, help.split("(?<=\\.) ", 2)[0]);
  }

  /** A command appears in picocli's map once for each alias. */
  private static Stream<CommandSpec> descendants(CommandSpec command) {
    return command.subcommands().values().stream()
        .distinct()
        .map(CommandLine::getCommandSpec)
        .filter(member -> !member.usageMessage().hidden())
        .flatMap(member -> Stream.concat(Stream.of(member), descendants(member)));
  }
}
