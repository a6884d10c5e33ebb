package io.polarj.verify.statements;

import io.polarj.verify.statements.Campaign.History;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import picocli.CommandLine.Option;

/** The options with which {@code polarj bench differential} checks histories instead of queries. */
public final class HistoryOptions {
  private static final int MAX_HISTORIES = 10_000_000;
  private static final int MAX_THREADS = 256;

  @Option(
      names = "--histories",
      paramLabel = "N",
      description = "Check N histories, with seeds from --seed upwards. Needs --reference.")
  private Integer count;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "Only histories of one kind: alter, dml, sessions or grants.")
  private String kind;

  @Option(
      names = "--replay",
      paramLabel = "FILE",
      description = "Check the cases that an earlier run printed. Needs --reference.")
  private Path cases;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Histories that run at the same time.")
  private int threads = 16;

  @Option(
      names = "--shrink",
      paramLabel = "N",
      description = "Shrink the first N histories with each symptom, and print the others whole.")
  private int shrinksPerSymptom = 3;

  /** Whether the user asked for histories. */
  public boolean selected() {
    return count != null || kind != null || cases != null;
  }

  /** Runs the histories and returns the exit code. */
  public int run(String url, String referenceUrl, long firstSeed, PrintStream out, PrintStream err)
      throws InterruptedException {
    try {
      require(referenceUrl != null, "Histories need --reference, the URL of a MySQL 8.4 server.");
      require(
          threads >= 1 && threads <= MAX_THREADS, "--threads must be 1 to " + MAX_THREADS + ".");
      require(shrinksPerSymptom >= 0, "--shrink must be at least 0.");
      List<History> histories = cases == null ? generate(firstSeed) : readCases();
      Campaign.Totals totals =
          new Campaign(url, referenceUrl, shrinksPerSymptom, out).run(histories, threads);
      err.println(totals);
      return totals.differences() == 0 ? 0 : 1;
    } catch (IllegalArgumentException e) {
      err.println(e.getMessage());
    } catch (IOException e) {
      err.println("Cannot read " + cases + " (" + e + "). Check --replay.");
    } catch (SQLException e) {
      err.println("Cannot run the test: " + e.getMessage() + ". Check --url and --reference.");
    }
    return 2;
  }

  private List<History> generate(long firstSeed) {
    require(
        count != null && count >= 1 && count <= MAX_HISTORIES,
        "--histories must be 1 to " + MAX_HISTORIES + ".");
    HistoryKind only = kind == null ? null : namedKind();
    return LongStream.range(0, count)
        .map(offset -> firstSeed + offset)
        .mapToObj(seed -> History.generated(only == null ? HistoryKind.of(seed) : only, seed))
        .toList();
  }

  private HistoryKind namedKind() {
    List<HistoryKind> kinds = Arrays.asList(HistoryKind.values());
    return kinds.stream()
        .filter(candidate -> candidate.toString().equals(kind))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("--kind must be one of " + kinds + "."));
  }

  private List<History> readCases() throws IOException {
    require(count == null && kind == null, "--replay excludes --histories and --kind.");
    List<History> histories = new ArrayList<>();
    List<String> blocks = List.of(Files.readString(cases).split("(?m)^## "));
    require(blocks.size() > 1, cases + " has no cases. A case starts with a line \"## name\".");
    for (String block : blocks.subList(1, blocks.size())) {
      String name = block.split("[:\n]", 2)[0];
      List<Step> steps =
          block.lines().skip(1).filter(line -> !line.isBlank()).map(Step::parse).toList();
      histories.add(new History(name, recording -> recording.runAll(steps)));
    }
    return histories;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
