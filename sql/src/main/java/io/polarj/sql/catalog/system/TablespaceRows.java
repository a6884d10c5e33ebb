package io.polarj.sql.catalog.system;

import io.polarj.engine.api.EngineAdmin;
import io.polarj.engine.api.TableFile;
import io.polarj.engine.schema.PartitionName;
import io.polarj.sql.metadata.account.Privilege;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of information_schema that list the files of tables, of both engines. */
record TablespaceRows(EngineAdmin engine) {
  private static final int PAGE_BYTES = 16 << 10;

  /** The unit in which FILES reports sizes. */
  private static final int EXTENT_BYTES = 1 << 20;

  List<VirtualTable> tables() {
    return List.of(
        table("INNODB_TABLESPACES", TablespaceRows::tablespace),
        table("INNODB_TABLESPACES_BRIEF", TablespaceRows::brief),
        table("INNODB_DATAFILES", TablespaceRows::dataFile),
        table("FILES", TablespaceRows::file));
  }

  /** mysqldump reads FILES, and must keep working without PROCESS. */
  private VirtualTable table(String name, Function<TableFile, Row> row) {
    return VirtualTable.named(name)
        .namedRows(session ->
            session.privileges().allowsGlobal(Privilege.PROCESS)
                ? engine.tableFiles().stream().map(row)
                : Stream.empty());
  }

  private static String name(TableFile file) {
    return file.table().schema() + "/" + file.table().table() + suffix(file.partition());
  }

  private static Row dataFile(TableFile file) {
    return Row.of("SPACE", Long.toString(file.tableId()).getBytes(StandardCharsets.US_ASCII))
        .and("PATH", file.path());
  }

  private static Row brief(TableFile file) {
    return dataFile(file).and("NAME", name(file)).and("SPACE_TYPE", "Single");
  }

  private static Row file(TableFile file) {
    return Row.of("FILE_ID", file.tableId())
        .and("FILE_NAME", file.path())
        .and("FILE_TYPE", "TABLESPACE")
        .and("TABLESPACE_NAME", name(file))
        .and("ENGINE", "InnoDB")
        .and("TOTAL_EXTENTS", file.bytes() / EXTENT_BYTES)
        .and("EXTENT_SIZE", EXTENT_BYTES)
        .and("STATUS", "NORMAL");
  }

  private static Row tablespace(TableFile file) {
    return Row.of("SPACE", file.tableId())
        .and("NAME", name(file))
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
