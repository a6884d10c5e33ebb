package io.polarj.sql.catalog.system;

import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.Store;
import io.polarj.sql.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The rows of information_schema.POLARJ_FLASHBACK_TABLES: each table's window and its cost. */
@NullMarked
record FlashbackViews(EngineAdmin engine) {
  VirtualTable table() {
    return VirtualTable.named("POLARJ_FLASHBACK_TABLES").selectedNamedRows(this::rows);
  }

  private Stream<Row> rows(Session session, CatalogSelection selection) {
    Map<Long, Long> bytes = engine.flashback().bytesByTable();
    return selection.tables().stream()
        .filter(table -> session.privileges().sees(Store.resourceOf(table)))
        .map(table ->
            window(table, session.statementTime())
                .and("HISTORY_BYTES", bytes.getOrDefault(table.id(), 0L)));
  }

  private Row window(TableDef table, Instant now) {
    Row row = Row.of(table);
    engine
        .flashback()
        .oldestTime(table)
        .ifPresent(oldest ->
            row.and("OLDEST_TIME", oldest)
                .and("WINDOW_SECONDS", Math.max(0, Duration.between(oldest, now).toSeconds())));
    return row;
  }
}
