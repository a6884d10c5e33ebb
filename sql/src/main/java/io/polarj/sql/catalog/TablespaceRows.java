package io.polarj.sql.catalog;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.schema.PartitionName;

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

  private static String suffix(PartitionName name) {
    if (name == null) {
      return "";
    }
    return "#p#"
        + name.partition()
        + (name.subpartition() == null ? "" : "#sp#" + name.subpartition());
  }
}
