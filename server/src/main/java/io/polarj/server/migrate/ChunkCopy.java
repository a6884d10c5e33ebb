package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Copies the rows of one chunk with LOAD DATA, a few megabytes in each transaction. LOAD DATA LOCAL
 * adjusts or skips bad rows, so every warning is made an error here. Single use.
 */
final class ChunkCopy {
  private static final int PIECE_BYTES = 4 << 20;

  private final SourceTable.Chunk chunk;
  private final Client target;
  private final LongConsumer onRows;
  private final List<SourceTable.Column> columns;
  private byte[] piece = new byte[64 << 10];
  private int length;
  private long rows;

  ChunkCopy(SourceTable.Chunk chunk, Client target, LongConsumer onRows) {
    this.chunk = chunk;
    this.target = target;
    this.onRows = onRows;
    columns = chunk.table().columns().stream().filter(column -> !column.isVirtual()).toList();
  }

  /** The text of a SET does not show its member ''. LOAD DATA cannot assign to a generated one. */
  private static boolean isSet(SourceTable.Column column) {
    return column.type().equals("set") && !column.isGenerated();
  }

  void run(Client source) {
    target.allowInvalidDates();
    String values =
        columns.stream()
            .map(column ->
                isSet(column)
                    ? "CAST(CAST(" + Client.name(column.name()) + " AS UNSIGNED) AS BINARY)"
                    : column.expression())
            .collect(Collectors.joining(", "));
    source.scan(
        "SELECT " + (columns.isEmpty() ? "1" : values) + chunk.from(),
        row -> {
          for (int i = 0; i < columns.size(); i++) {
            append(columns.get(i).read(row, i + 1), i == columns.size() - 1 ? '\n' : '\t');
          }
          if (columns.isEmpty()) {
            append(null, '\n');
          }
          rows++;
          if (length >= PIECE_BYTES) {
            load();
          }
        });
    if (rows > 0) {
      load();
    }
  }

  private void append(byte[] value, char separator) {
    int needed = Math.toIntExact(length + 3 + (value == null ? 0 : 2L * value.length));
    if (needed > piece.length) {
      piece = Arrays.copyOf(piece, Math.max(needed, Math.min(2 * PIECE_BYTES, 2 * piece.length)));
    }
    if (value == null) {
      piece[length++] = '\\';
      piece[length++] = 'N';
    } else {
      for (byte each : value) {
        if (each == '\\' || each == '\t' || each == '\n') {
          piece[length++] = '\\';
        }
        piece[length++] = each;
      }
    }
    piece[length++] = (byte) separator;
  }

  private void load() {
    if (Thread.currentThread().isInterrupted()) {
      throw new StartException("interrupted");
    }
    long stored = target.load(statement(), new ByteArrayInputStream(piece, 0, length));
    Optional<String> warning =
        target.query("SHOW WARNINGS LIMIT 1").stream().map(row -> row.get("Message")).findFirst();
    if (stored != rows || warning.isPresent()) {
      throw new StartException(
          "PolarJ cannot store a row of %s: %s; correct it on the source and run the command again"
              .formatted(chunk, warning.orElse("rows were skipped")));
    }
    onRows.accept(rows);
    rows = 0;
    length = 0;
  }

  private String statement() {
    List<String> fields = new ArrayList<>();
    List<String> assignments = new ArrayList<>();
    for (SourceTable.Column column : columns) {
      String name = Client.name(column.name());
      String variable = "@v" + fields.size();
      fields.add(isSet(column) ? variable : name);
      if (isSet(column)) {
        assignments.add(name + " = CAST(" + variable + " AS UNSIGNED)");
      }
    }
    return "LOAD DATA LOCAL INFILE 'rows' INTO TABLE "
        + chunk.table().qualifiedName()
        + " CHARACTER SET binary ("
        + (fields.isEmpty() ? "@unused" : String.join(", ", fields))
        + ")"
        + (assignments.isEmpty() ? "" : " SET " + String.join(", ", assignments));
  }
}
