package io.polarj.engine.dictionary;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.CellGrid;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.WordRules;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Replicas and restarts get the attributes of columns and indexes from the stored definition. */
class StoredAttributesTest {
  private static byte[] encoded(TableDef table) {
    return TableCodec.encode(
        new StoredTable(
            table,
            table.indexes().stream()
                .map(index -> new StoredTable.StoredIndex(index.id(), 1, 0))
                .toList()));
  }

  private static TableDef table(boolean invisible, IndexOptions options) {
    return new TableDef(
        1,
        1,
        "s",
        "t",
        List.of(
            ColumnDef.of("a", ColumnType.varchar(9), true),
            ColumnDef.of("b", ColumnType.varchar(9), true).withInvisible(invisible)),
        List.of(
            new IndexDef(2, "PRIMARY", true, true, List.of()),
            new IndexDef(3, "k", false, false, List.of(new IndexColumn(0, 0)), options)),
        Map.of());
  }

  @Test
  void eachAttributeIsReadBackAndNeedsTheExtendedFormat() {
    assertThat(encoded(table(false, IndexOptions.DEFAULT))[0]).isEqualTo((byte) 2);
    for (TableDef table :
        List.of(
            table(true, IndexOptions.DEFAULT),
            table(false, IndexOptions.DEFAULT.withExtendedKeys(true)),
            table(false, IndexOptions.DEFAULT.withGrid(CellGrid.PLANE)),
            table(false, IndexOptions.DEFAULT.withGrid(CellGrid.GRADS)),
            table(false, IndexOptions.DEFAULT.withWords(new WordRules(true, true))),
            table(true, IndexOptions.DEFAULT.withWords(new WordRules(false, false))))) {
      assertThat(encoded(table)[0]).isEqualTo((byte) 3);
      assertThat(TableCodec.decode(encoded(table)).def()).isEqualTo(table);
    }
  }
}
