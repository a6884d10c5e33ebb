package io.polarj.sql.session.binlog;

import io.polarj.engine.schema.TableDef;
import java.util.List;

/**
 * What the binary log must know about table DDL, beyond its text.
 *
 * @param table the resulting definition
 * @param needsZoneRules whether values are converted between instants and local times
 * @param retypesForeignKey whether a column on either side of a foreign key is redefined
 * @param obstacles the reasons why MySQL cannot repeat the statement in any form
 */
public record TableEffect(
    TableDef table,
    boolean needsZoneRules,
    boolean retypesForeignKey,
    Copy copy,
    List<String> obstacles) {
  /** How a copy of the table by MySQL bears on the result. */
  public enum Copy {
    IRRELEVANT,
    /** The new values are those of ALGORITHM=COPY, which MySQL would not choose itself. */
    REQUIRED,
    /** MySQL validates and copies rows that PolarJ leaves as they are. */
    ONLY_IN_MYSQL
  }

  public TableEffect(TableDef table, List<String> obstacles) {
    this(table, false, false, Copy.IRRELEVANT, obstacles);
  }
}
