package io.polarj.sql.parse.ast;

import java.util.regex.Pattern;

/**
 * The options and modifiers that the parsers accept. Each has a pattern of the values that PolarJ
 * honors, because it implements them or behaves so anyway. Any other value gives a warning, except
 * that encryption is refused. docs/reference/sql/OPTIONS.md is the same table for users.
 */
public enum SqlOption {
  // Table options, named by their keywords. Some also apply to databases, partitions or indexes.
  AUTOEXTEND_SIZE("0", "tables grow as needed"),
  AUTO_INCREMENT,
  AVG_ROW_LENGTH("0", "tables grow as needed"),
  CHARSET,
  CHECKSUM("0", "CHECKSUM TABLE always reads the rows"),
  COLD_STORAGE,
  COLLATE,
  COMMENT,
  COMPRESSION("|NONE", "only ENGINE=XENGINE compresses a table"),
  CONNECTION("", "there are no FEDERATED tables"),
  DELAY_KEY_WRITE("0", "indexes are written with their rows"),
  ENCRYPTION("|N", "encrypt the disks instead"),
  ENGINE,
  HOT_PARTITIONS,
  INSERT_METHOD("NO", "there are no MERGE tables"),
  KEY_BLOCK_SIZE("0", "only ENGINE=XENGINE compresses a table"),
  MAX_ROWS("0", "tables grow as needed"),
  MIN_ROWS("0", "tables grow as needed"),
  NODEGROUP("there are no NDB tables"),
  PACK_KEYS("0|DEFAULT", "only ENGINE=XENGINE compresses a table"),
  PAGE_CHECKSUM("1|DEFAULT", "pages always have checksums"),
  PASSWORD("", "access is controlled by privileges"),
  ROW_FORMAT("DYNAMIC|DEFAULT", "each engine has one row format"),
  SECONDARY_ENGINE("NULL", "there are no secondary engines"),
  SECONDARY_ENGINE_ATTRIBUTE("", "there are no secondary engines"),
  STATS_AUTO_RECALC("0|1|DEFAULT", "it takes 0, 1 or DEFAULT"),
  STATS_PERSISTENT("1|DEFAULT", "statistics are always persistent"),
  STATS_SAMPLE_PAGES("[1-9]\\d{0,8}|DEFAULT", "it takes a number of pages or DEFAULT"),
  TABLESPACE("innodb_file_per_table", "there are no shared tablespaces"),
  TRANSACTIONAL("1|DEFAULT", "all tables are transactional"),

  // Other clauses of DDL.
  TABLE_OPTION_OF_DATABASE("a database has only a character set and a collation"),
  TYPE_ATTRIBUTE("it does not apply to the column's type"),
  COLUMN_FORMAT("DYNAMIC|DEFAULT", "each engine has one row format"),
  COLUMN_STORAGE("DISK|DEFAULT", "all columns are stored on disk"),
  ON_UPDATE_PRECISION("the time gets the precision of its column"),
  INLINE_REFERENCES("write a FOREIGN KEY clause to create a foreign key"),
  MATCH("SIMPLE", "foreign keys use MATCH SIMPLE"),
  SET_DEFAULT_ACTION("the foreign key acts as with RESTRICT"),
  USING_HASH("indexes are always ordered"),
  VECTOR_NEIGHBORS("a VECTOR index has no graph, and sizes itself"),
  EMPTY_PREFIX("the whole column is indexed"),
  KEYS("ENABLE", "indexes are always maintained"),
  ORDER_BY("rows are stored in the order of the primary key"),
  DROP_CASCADE("dependent objects are not dropped"),
  NO_WRITE_TO_BINLOG("SET sql_log_bin = 0 keeps DDL out of the binary log"),

  // Modifiers of other statements.
  PRIORITY("statements lock rows, and have no priorities"),
  DELAYED("the rows are written before the statement returns"),
  DELETE_QUICK("indexes are always maintained"),
  SELECT_MODIFIER("SQL_BUFFER_RESULT|SQL_NO_CACHE", "results are not cached, and spill as needed"),
  INDEX_HINT_SCOPE("an index hint applies to the whole table access"),
  CHECK_MODE("MEDIUM|EXTENDED", "every check reads all indexes"),
  SHOW_EXTENDED("hidden objects are not listed"),
  REPLICA_THREAD("the receiver and the applier start and stop together");

  private static final String NO_VALUE = "(?!)";

  private final Pattern honored;
  private final String reason;

  SqlOption() {
    this(".*", "");
  }

  SqlOption(String reason) {
    this(NO_VALUE, reason);
  }

  SqlOption(String honored, String reason) {
    this.honored = Pattern.compile(honored, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    this.reason = reason;
  }

  public boolean honors(String value) {
    return honored.matcher(value).matches();
  }

  /** Why a value that is not honored has no effect. */
  public String reason() {
    return reason;
  }

  /** Whether the option has the form {@code keyword [=] value} of a table option. */
  public boolean isTableOption() {
    return compareTo(TABLE_OPTION_OF_DATABASE) < 0;
  }

  /** What this table option is in CREATE DATABASE and ALTER DATABASE. */
  public SqlOption ofDatabase() {
    return this == CHARSET || this == COLLATE || this == ENCRYPTION
        ? this
        : TABLE_OPTION_OF_DATABASE;
  }
}
