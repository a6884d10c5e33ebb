package io.polarj.sql.catalog;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.schema.PartitionName;
import java.util.Locale;

/** The rows of information_schema.INNODB_TABLESPACES: the files of tables of both engines. */
record TablespaceRows(Engine engine) {
  private static final int PAGE_BYTES = 16 << 10;

  VirtualTable table() {
    return VirtualTable.named("INNODB_TABLESPACES")
        .namedRows(_ -> engine.tableFiles().stream().map(TablespaceRows::row));
  }

  private static Row row(TableFile file) {
    return Row.of("SPACE", file.tableId())
        .and("NAME", file.table().schema() + "/" + file.table().table() + suffix(file.partition()))
        .and("PAGE_SIZE", PAGE_BYTES)
        .and("SPACE_TYPE", "Single")
        .and("FILE_SIZE", file.bytes())
        .and("ALLOCATED_SIZE", file.allocatedBytes())
        .and("ENCRYPTION", "N")
        .and("STATE", "normal");
  }

  /** What InnoDB appends to the name of a table for one of its leaves, which may be null. */
  static String suffix(PartitionName name) {
    if (name == null) {
      return "";
    }
    String subpartition = name.subpartition() == null ? "" : "#sp#" + name.subpartition();
    return ("#p#" + name.partition() + subpartition).toLowerCase(Locale.ROOT);
  }
}
