package io.polarj.sql.corpus;

import java.util.ArrayList;
import java.util.List;

/**
 * One statement of a corpus file and what a client shall see of it. {@code session} names the
 * connection it runs on, {@code types} asks for the types of the columns too, {@code ownAnswer}
 * says that MySQL answers so and MariaDB otherwise.
 */
record Example(
    int line,
    String session,
    boolean types,
    String sql,
    List<String> expected,
    boolean ownAnswer,
    int end) {

  /**
   * Reads a file: {@code #} begins a comment, a statement ends with a semicolon at the end of a
   * line unless the next line is indented, the lines after it that begin with {@code =} (or {@code
   * =!}) are the answer; {@code session NAME} and {@code types on} or {@code off} hold for what
   * follows. {@code end} is the index of the line after the statement, before its answer.
   */
  static List<Example> read(List<String> lines) {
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
        int first = i;
        StringBuilder sql = new StringBuilder(line);
        while (!lines.get(i).endsWith(";")
            || (i + 1 < lines.size() && lines.get(i + 1).startsWith(" "))) {
          if (++i == lines.size()) {
            throw new IllegalArgumentException("line " + (first + 1) + ": no semicolon ends it");
          }
          sql.append('\n').append(lines.get(i));
        }
        int end = ++i;
        List<String> expected = new ArrayList<>();
        boolean own = false;
        for (; i < lines.size() && lines.get(i).startsWith("="); i++) {
          own |= lines.get(i).startsWith("=!");
          String answer = lines.get(i).substring(own ? 2 : 1);
          expected.add(answer.startsWith(" ") ? answer.substring(1) : answer);
        }
        sql.setLength(sql.length() - 1);
        examples.add(new Example(first + 1, session, types, sql.toString(), expected, own, end));
      }
    }
    return examples;
  }
}
