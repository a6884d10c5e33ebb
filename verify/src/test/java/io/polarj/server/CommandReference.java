package io.polarj.server;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders the help of the visible commands: an index, and a page for each top-level command. */
@NullMarked
final class CommandReference {
  private final CommandSpec program;

  CommandReference(CommandLine program) {
    this.program = program.getCommandSpec();
  }

  /** Every visible command, each followed by its subcommands. */
  Stream<CommandSpec> commands() {
    return children(program).flatMap(CommandReference::family);
  }

  /** A list of the commands with the first sentence of their help, linked to their pages. */
  String index(String folder) {
    return commands().map(command -> indexEntry(command, folder)).collect(joining());
  }

  /** The text of each page, by its file name. */
  Map<String, String> pages() {
    Map<String, String> pages = new LinkedHashMap<>();
    children(program).forEach(command -> pages.put(fileName(command), page(command)));
    return pages;
  }

  /** The visible parameters and options, without those that every command has. */
  static List<ArgSpec> arguments(CommandSpec command) {
    Stream<OptionSpec> options =
        command.options().stream().filter(option -> !option.usageHelp() && !option.versionHelp());
    return Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
        .filter(argument -> !argument.hidden())
        .toList();
  }

  private static String indexEntry(CommandSpec command, String folder) {
    String name = name(command);
    boolean nested = name.contains(" ");
    String anchor = nested ? "#" + name.replace(' ', '-') : "";
    String summary =
        Markdown.text(lines(command.usageMessage().description())).split("(?<=\\.) ", 2)[0];
    return Markdown.item(
        nested ? 1 : 0,
        "[`%s`](%s/%s%s): %s".formatted(name, folder, fileName(command), anchor, summary));
  }

  private static String page(CommandSpec top) {
    List<String> shared = sharedRows(top);
    List<String> blocks = new ArrayList<>(section(top, shared));
    if (!shared.isEmpty()) {
      blocks.add("Every command on this page takes these options:\n");
      blocks.add(table(shared));
    }
    children(top)
        .flatMap(CommandReference::family)
        .forEach(command -> {
          blocks.add("## " + name(command) + "\n");
          blocks.addAll(section(command, shared));
        });
    return String.join("\n", blocks);
  }

  /** The options that several subcommands all have, and that their page therefore lists once. */
  private static List<String> sharedRows(CommandSpec top) {
    List<List<String>> leaves =
        family(top)
            .filter(command ->
                children(command).findAny().isEmpty() || !command.positionalParameters().isEmpty())
            .map(CommandReference::rows)
            .toList();
    return leaves.size() < 2
        ? List.of()
        : leaves.getFirst().stream()
            .filter(row -> leaves.stream().allMatch(rows -> rows.contains(row)))
            .toList();
  }

  private static List<String> section(CommandSpec command, List<String> shared) {
    List<String> blocks = new ArrayList<>();
    String help = lines(command.usageMessage().description());
    boolean hasColumns = help.contains("\n  ");
    blocks.add(hasColumns ? Markdown.block(help) : Markdown.paragraph(Markdown.text(help)));
    blocks.add("    " + synopsis(command) + "\n");
    List<String> rows = rows(command).stream().filter(row -> !shared.contains(row)).toList();
    if (!rows.isEmpty()) {
      blocks.add(table(rows));
    }
    String footer = lines(command.usageMessage().footer());
    if (!footer.isBlank()) {
      blocks.add(Markdown.block(footer));
    }
    return blocks;
  }

  /** The command with its required options and all its parameters. */
  private static String synopsis(CommandSpec command) {
    List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
    List<ArgSpec> arguments = arguments(command);
    arguments.stream()
        .filter(argument -> argument.isOption() && isRequired(argument))
        .forEach(option -> words.add(spelling(option)));
    if (arguments.stream().anyMatch(argument -> argument.isOption() && !isRequired(argument))) {
      words.add("[OPTIONS]");
    }
    arguments.stream()
        .filter(ArgSpec::isPositional)
        .map(parameter ->
            parameter.required() ? spelling(parameter) : "[" + spelling(parameter) + "]")
        .forEach(words::add);
    if (children(command).findAny().isPresent()) {
      words.add(arguments.isEmpty() ? "COMMAND" : "[COMMAND]");
    }
    return String.join(" ", words);
  }

  /** An option of a group is required only if its group is chosen. */
  private static boolean isRequired(ArgSpec option) {
    return option.required() && option.group() == null;
  }

  private static List<String> rows(CommandSpec command) {
    return arguments(command).stream()
        .map(argument -> Markdown.row("`" + spelling(argument) + "`", meaning(argument)))
        .toList();
  }

  /** Some commands let picocli add the defaults. The others state them in their descriptions. */
  private static String meaning(ArgSpec argument) {
    String help = lines(argument.description());
    String value = String.valueOf(argument.defaultValueString()).replaceAll("[\\[\\]{} ]", "");
    boolean hasDefault = argument.arity().max() > 0 && !value.matches("|null");
    return Markdown.text(
        hasDefault
                && (argument.showDefaultValue() == Visibility.ALWAYS
                    || argument.command().usageMessage().showDefaultValues())
            ? help + " Default: `" + value + "`."
            : help);
  }

  private static String table(List<String> rows) {
    return "| Argument | Meaning |\n|---|---|\n" + String.join("", rows);
  }

  private static String spelling(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option)) {
      return argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
    }
    String names = String.join(", ", option.names());
    if (option.negatable()) {
      return names.replaceFirst("--(no-)?", "--[no-]");
    }
    if (option.arity().max() == 0) {
      return names;
    }
    String value =
        option.paramLabel() + (option.splitRegex().isEmpty() ? "" : option.splitRegex() + "...");
    return names + (option.arity().min() == 0 ? "[=" + value + "]" : " " + value);
  }

  /** Picocli treats each line of help as a format string. */
  private static String lines(String[] help) {
    return String.join("\n", help).replace("%n", "\n").replace("%%", "%");
  }

  private static String name(CommandSpec command) {
    return command.qualifiedName().split(" ", 2)[1];
  }

  private static String fileName(CommandSpec command) {
    return name(command).split(" ", 2)[0] + ".md";
  }

  private static Stream<CommandSpec> family(CommandSpec command) {
    return Stream.concat(Stream.of(command), children(command).flatMap(CommandReference::family));
  }

  /** A command appears in picocli's map once for each alias. */
  private static Stream<CommandSpec> children(CommandSpec command) {
    return command.subcommands().values().stream()
        .distinct()
        .map(CommandLine::getCommandSpec)
        .filter(child -> !child.usageMessage().hidden());
  }
}
