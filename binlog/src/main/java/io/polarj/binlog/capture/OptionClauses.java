package io.polarj.binlog.capture;

import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Outline.Option;
import io.polarj.sql.parse.ast.SqlOption;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Removes or respells the options of a statement that could stop a MySQL replica. */
record OptionClauses(StatementText text, Outline outline) {
  private static final int MAX_COMMENT_LENGTH = 2048;
  private static final int MAX_SAMPLE_PAGES = 65_535;

  /**
   * With these, InnoDB refuses keys, rows or partition exchanges that PolarJ accepts, or needs
   * files that a replica may lack.
   */
  private static final Set<SqlOption> RESTRICTING =
      EnumSet.of(
          SqlOption.AUTOEXTEND_SIZE,
          SqlOption.COMPRESSION,
          SqlOption.KEY_BLOCK_SIZE,
          SqlOption.MAX_ROWS,
          SqlOption.MIN_ROWS,
          SqlOption.ORDER_BY,
          SqlOption.ROW_FORMAT,
          SqlOption.TABLESPACE);

  /** Makes MySQL's parser accept the options. */
  void correctSyntax() {
    boolean ofDatabase = text.isAny(1, "DATABASE", "SCHEMA");
    for (Option option : outline.options()) {
      if (option.kind().isTableOption()) {
        respell(option, ofDatabase);
      }
      if (!existsInMysql(option)) {
        text.remove(option.span());
      }
    }
    for (SqlOption kind : List.of(SqlOption.CHARSET, SqlOption.COLLATE)) {
      text.keepLast(
          outline.options().stream()
              .filter(option -> option.kind() == kind)
              .map(Option::span)
              .toList());
    }
    if (ofDatabase
        && text.at(0).is("ALTER")
        && outline.options().stream().noneMatch(OptionClauses::existsInMysql)) {
      // The statement needs at least one option.
      text.replace(outline.options().getFirst().span(), "ENCRYPTION='N'");
    }
  }

  /** Gives the replica a plain InnoDB table, because every table of PolarJ behaves like one. */
  void neutralizeStorage() {
    int partitions = text.find(0, "PARTITION");
    for (Option option : outline.options()) {
      int value = text.last(option.span());
      boolean engine = option.kind() == SqlOption.ENGINE;
      if (engine ? value > partitions : RESTRICTING.contains(option.kind()) && !option.honored()) {
        text.remove(option.span());
      } else if (engine && !option.value().equalsIgnoreCase("InnoDB")) {
        text.replace(value, value, "InnoDB");
      }
    }
  }

  /** PolarJ takes DEFAULT before any option, and any value with or without quotes. */
  private void respell(Option option, boolean ofDatabase) {
    int first = text.first(option.span());
    int value = text.last(option.span());
    switch (option.kind()) {
      case CHARSET, COLLATE -> {
        return;
      }
      case COMMENT, COMPRESSION, CONNECTION, ENCRYPTION ->
          text.limitString(value, MAX_COMMENT_LENGTH);
      case TABLESPACE -> text.replace(value, value, Identifiers.quote(option.value()));
      case ENGINE -> {
        if (!matches(option, "InnoDB|MyISAM|MEMORY|HEAP|CSV|ARCHIVE|BLACKHOLE|MERGE|MRG_MYISAM")) {
          text.replace(value, value, "InnoDB");
        }
      }
      default -> text.replace(value, value, option.value());
    }
    if (!ofDatabase && text.at(first).is("DEFAULT")) {
      text.remove(first, first);
    }
  }

  private static boolean existsInMysql(Option option) {
    return switch (option.kind()) {
      case AUTOEXTEND_SIZE, AVG_ROW_LENGTH, CHECKSUM, DELAY_KEY_WRITE ->
          matches(option, "\\d{1,9}");
      case AUTO_INCREMENT, MAX_ROWS, MIN_ROWS -> matches(option, "\\d+");
      case KEY_BLOCK_SIZE -> matches(option, "\\d{1,4}");
      case PACK_KEYS, STATS_AUTO_RECALC, STATS_PERSISTENT -> matches(option, "0|1|DEFAULT");
      case STATS_SAMPLE_PAGES ->
          option.honored()
              && (matches(option, "DEFAULT")
                  || Integer.parseInt(option.value()) <= MAX_SAMPLE_PAGES);
      case ENCRYPTION -> !option.value().isEmpty();
      case INSERT_METHOD -> matches(option, "NO|FIRST|LAST");
      case ROW_FORMAT -> matches(option, "DEFAULT|DYNAMIC|FIXED|COMPACT|COMPRESSED|REDUNDANT");
      case SELECT_MODIFIER -> !matches(option, "SQL_CACHE");
      case CHECK_MODE -> matches(option, "QUICK|FAST|MEDIUM|EXTENDED|CHANGED|FOR UPGRADE|USE_FRM");
      case COLD_STORAGE, HOT_PARTITIONS, PAGE_CHECKSUM, TRANSACTIONAL -> false;
      case PASSWORD, SECONDARY_ENGINE, SECONDARY_ENGINE_ATTRIBUTE -> false;
      case TABLE_OPTION_OF_DATABASE, TYPE_ATTRIBUTE, EMPTY_PREFIX, VECTOR_NEIGHBORS -> false;
      // MySQL ignores these too, but takes them only in certain places or with certain values.
      case COLUMN_FORMAT, COLUMN_STORAGE, INLINE_REFERENCES, MATCH, NO_WRITE_TO_BINLOG -> false;
      default -> true;
    };
  }

  private static boolean matches(Option option, String values) {
    return option.value().matches("(?i)" + values);
  }
}
