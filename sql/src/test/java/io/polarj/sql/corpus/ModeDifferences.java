package io.polarj.sql.corpus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The statements that differ from MySQL only under another sql_mode than their file's. */
@NullMarked
final class ModeDifferences {
  private static final Path FILE = Path.of("src/test/resources/mode-differences.txt");

  private ModeDifferences() {}

  /** The beginnings of the statements that are listed for a corpus file and a variation. */
  static List<String> of(Path corpusFile, String variation) throws IOException {
    return Files.readAllLines(FILE).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" ", 3))
        .filter(fields -> List.of(fields[0].split(",")).contains(variation))
        .filter(fields -> fields[1].equals(corpusFile.getFileName() + ":"))
        .map(fields -> fields[2])
        .toList();
  }
}
