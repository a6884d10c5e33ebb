package io.polarj.server.sql;

import java.io.PrintWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jline.utils.WCWidth;

/** Prints one result set. Each method returns the number of rows. */
final class ResultPrinter {
  /** Stored text must not be able to send commands to the terminal. */
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\n\t]]");

  private final ResultSet rows;
  private final PrintWriter out;
  private final List<String> labels = new ArrayList<>();
  private final List<Integer> types = new ArrayList<>();

  ResultPrinter(ResultSet rows, PrintWriter out) throws SQLException {
    this.rows = rows;
    this.out = out;
    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
      labels.add(rows.getMetaData().getColumnLabel(column));
      types.add(rows.getMetaData().getColumnType(column));
    }
  }

  /** Streams a line per row, with the escapes that LOAD DATA reads. */
  long tabSeparated(boolean withLabels) throws SQLException {
    if (withLabels) {
      printTabSeparated(labels);
    }
    long count = 0;
    for (; rows.next(); count++) {
      printTabSeparated(cells());
    }
    return count;
  }

  long vertical() throws SQLException {
    int width = labels.stream().mapToInt(ResultPrinter::width).max().orElse(0);
    long count = 0;
    while (rows.next()) {
      out.printf("%1$s %2$d. row %1$s%n", "*".repeat(27), ++count);
      List<String> cells = cells();
      for (int i = 0; i < cells.size(); i++) {
        out.println(padding(labels.get(i), width) + printable(labels.get(i) + ": " + cells.get(i)));
      }
    }
    return count;
  }

  /** Holds all rows in memory, to find the width of each column. */
  long table(boolean withLabels) throws SQLException {
    List<List<String>> body = new ArrayList<>();
    int[] widths = labels.stream().mapToInt(label -> withLabels ? width(label) : 0).toArray();
    while (rows.next()) {
      body.add(cells());
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], width(body.getLast().get(i)));
      }
    }
    String rule =
        IntStream.of(widths).mapToObj("-"::repeat).collect(Collectors.joining("-+-", "+-", "-+"));
    if (withLabels) {
      out.println(rule);
      printTableRow(labels, widths);
    }
    out.println(rule);
    body.forEach(row -> printTableRow(row, widths));
    out.println(rule);
    return body.size();
  }

  static String printable(String text) {
    return CONTROL
        .matcher(text)
        .replaceAll(found -> "\\\\x%02X".formatted((int) found.group().charAt(0)));
  }

  private List<String> cells() throws SQLException {
    List<String> cells = new ArrayList<>();
    for (int type : types) {
      int column = cells.size() + 1;
      String text =
          switch (type) {
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
                hex(rows.getBytes(column));
            default -> rows.getString(column);
          };
      cells.add(text == null ? "NULL" : text);
    }
    return cells;
  }

  private static String hex(byte[] bytes) {
    return bytes == null ? null : "0x" + HexFormat.of().withUpperCase().formatHex(bytes);
  }

  private void printTabSeparated(List<String> cells) {
    out.println(
        cells.stream()
            .map(cell -> cell.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n"))
            .collect(Collectors.joining("\t")));
  }

  private void printTableRow(List<String> cells, int[] widths) {
    for (int i = 0; i < widths.length; i++) {
      out.print("| " + printable(cells.get(i)) + padding(cells.get(i), widths[i]) + " ");
    }
    out.println("|");
  }

  private static String padding(String text, int width) {
    return " ".repeat(width - width(text));
  }

  private static int width(String text) {
    return printable(text).codePoints().map(c -> Math.max(0, WCWidth.wcwidth(c))).sum();
  }
}
