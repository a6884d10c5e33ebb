package io.polarj.sql.corpus;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One statement of a corpus file and the answer that a client gets from PolarJ. MySQL 8.4 gives the
 * same answer, unless {@code difference} says why it does not.
 *
 * @param session names the connection that the statement runs on
 * @param types whether the answer includes the types of the columns
 * @param end the index of the first line of the answer
 */
public record Example(
    int line,
    String session,
    boolean types,
    String sql,
    List<String> expected,
    String difference,
    int end) {
  private static final String DIFFERENCE = "differs:";

  /**
   * Reads a file. {@code #} begins a comment. A statement ends with a semicolon at the end of a
   * line, unless the next line is indented. It may be followed by {@code differs: REASON}, and then
   * by its answer on lines that begin with {@code =}. {@code session NAME} and {@code types on} or
   * {@code off} apply to the statements after them.
   */
  public static List<Example> read(List<String> lines) {
    List<Example> examples = new ArrayList<>();
    String session = "a";
    boolean types = false;
    int i = 0;
    while (i < lines.size()) {
      String line = lines.get(i);
      if (line.isBlank() || line.startsWith("#")) {
        i++;
      } else if (line.startsWith("session ")) {
        session = line.substring("session ".length()).strip();
        i++;
      } else if (line.startsWith("types ")) {
        types = line.endsWith("on");
        i++;
      } else {
        Example example = read(lines, i, session, types);
        examples.add(example);
        i = example.end + example.expected.size();
      }
    }
    return examples;
  }

  private static Example read(List<String> lines, int first, String session, boolean types) {
    if (lines.get(first).startsWith(DIFFERENCE) || lines.get(first).startsWith("=")) {
      throw malformed(first, "this line must follow a statement");
    }
    int i = first;
    while (!lines.get(i).endsWith(";")
        || (i + 1 < lines.size() && lines.get(i + 1).startsWith(" "))) {
      if (++i == lines.size()) {
        throw malformed(first, "no semicolon ends the statement");
      }
    }
    String sql = String.join("\n", lines.subList(first, ++i));
    String difference = null;
    if (i < lines.size() && lines.get(i).startsWith(DIFFERENCE)) {
      difference = lines.get(i).substring(DIFFERENCE.length()).strip();
      if (difference.isEmpty()) {
        throw malformed(i, "a difference needs a reason");
      }
      i++;
    }
    int end = i;
    List<String> expected = new ArrayList<>();
    for (; i < lines.size() && lines.get(i).startsWith("="); i++) {
      if (!(lines.get(i) + " ").startsWith("= ")) {
        throw malformed(
            i,
            "write \"= \" before an answer, and \"differs: REASON\" above it if MySQL's is another");
      }
      expected.add(lines.get(i).replaceFirst("^= ?", ""));
    }
    return new Example(
        first + 1, session, types, sql.substring(0, sql.length() - 1), expected, difference, end);
  }

  private static IllegalArgumentException malformed(int index, String problem) {
    return new IllegalArgumentException("line " + (index + 1) + ": " + problem);
  }

  boolean fails() {
    return !expected.isEmpty() && expected.getFirst().startsWith("error ");
  }

  /** Describes how an answer departs from the expected one. */
  String mismatch(Path file, List<String> wanted, List<String> answer) {
    return "%s:%d: %s%n  expected %s%n  answered %s"
        .formatted(file.getFileName(), line, sql, without(wanted, answer), without(answer, wanted));
  }

  /** The lines that the other answer lacks, or all lines if only their order differs. */
  private static List<String> without(List<String> answer, List<String> other) {
    List<String> lines = answer.stream().filter(line -> !other.contains(line)).toList();
    return lines.isEmpty() && answer.size() == other.size() ? answer : lines;
  }
}
