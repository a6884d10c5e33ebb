package io.polarj.server;

import static java.util.stream.Collectors.joining;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The Markdown elements of the generated pages. Each ends with a line break. */
@NullMarked
final class Markdown {
  private static final int COLUMNS = 100;
  private static final Pattern CODE_SPAN_OR_MARKUP = Pattern.compile("(`[^`]*`)|[*<]");

  private Markdown() {}

  /** A help text on one line, with the characters escaped that Markdown would take as markup. */
  static String text(String help) {
    return CODE_SPAN_OR_MARKUP
        .matcher(help.strip().replaceAll("\\s+", " "))
        .replaceAll(found ->
            Matcher.quoteReplacement((found.group(1) == null ? "\\" : "") + found.group()));
  }

  static String paragraph(String text) {
    return wrapped(text, COLUMNS);
  }

  /** Text whose lines and spaces are kept. */
  static String block(String text) {
    return "```text\n" + text.strip() + "\n```\n";
  }

  /** A list item with a hanging indent. The depth of an outermost item is 0. */
  static String item(int depth, String text) {
    int indent = 2 * depth + 2;
    return "  ".repeat(depth)
        + "- "
        + wrapped(text, COLUMNS - indent).indent(indent).stripLeading();
  }

  static String row(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.replace("|", "\\|"))
        .collect(joining(" | ", "| ", " |\n"));
  }

  private static String wrapped(String text, int columns) {
    return text.replaceAll("(.{1," + columns + "})(?: |$)", "$1\n");
  }
}
