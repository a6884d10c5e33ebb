package io.polarj.sql.admin;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.exec.ServerInfo;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code STANDBY verb 'argument', ...}: passes a request to the node and returns its reply as one
 * BLOB.
 */
final class StandbyStatement {
  private static final List<ResultColumn> COLUMNS =
      List.of(ResultColumn.of("reply", ColumnType.of(TypeKind.BLOB)));

  private StandbyStatement() {}

  static void run(Words words, ServerInfo server, ResultSink sink) {
    String verb = words.name();
    List<String> arguments = new ArrayList<>();
    while (!words.atEnd()) {
      if (!arguments.isEmpty()) {
        words.expectSymbol(",");
      }
      arguments.add(words.nameOrString());
    }
    byte[] reply = server.standbyEndpoint().execute(verb, arguments);
    sink.columns(COLUMNS);
    sink.row(new Object[] {reply});
    sink.end();
  }
}
