package io.polarj.sql.corpus;

import io.polarj.reference.PrivateMysql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes MySQL's answers into the corpus files that the arguments name. It needs MySQL 8.4's {@code
 * mysqld} on the PATH. An answer stays if it agrees with MySQL's or is marked as a difference.
 */
final class RecordAnswers {
  private RecordAnswers() {}

  public static void main(String[] arguments) throws IOException, SQLException {
    try (PrivateMysql mysql = Corpus.startMysql()) {
      for (String file : arguments) {
        record(mysql.port(), Path.of(file));
      }
    }
  }

  private static void record(int port, Path file) throws IOException, SQLException {
    List<String> lines = Files.readAllLines(file);
    List<String> written = new ArrayList<>();
    int next = 0;
    try (Answers mysql = Corpus.connect(port, file, false)) {
      for (Example example : Example.read(lines)) {
        List<String> answer = mysql.to(example);
        if (example.difference() == null && !ReferenceRules.agree(example.expected(), answer)) {
          written.addAll(lines.subList(next, example.end()));
          answer.forEach(line -> written.add("= " + line));
          next = example.end() + example.expected().size();
        }
      }
    }
    written.addAll(lines.subList(next, lines.size()));
    Files.write(file, written);
  }
}
