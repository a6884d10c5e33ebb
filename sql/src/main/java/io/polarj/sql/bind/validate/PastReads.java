package io.polarj.sql.bind.validate;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Checks the accounts that have chosen the time at which a definer reads a table. */
@NullMarked
public final class PastReads {
  private PastReads() {}

  /**
   * Requires that the choosers may read all of the table.
   *
   * @param reader the privileges under which the table is read. The caller checks them by column.
   */
  public static void requireReadable(TableDef table, List<Privileges> choosers, Privileges reader) {
    Resource resource = Store.resourceOf(table);
    for (Privileges chooser : choosers) {
      if (!chooser.account().equals(reader.account())
          && !table.declaredColumns().stream()
              .allMatch(
                  column -> chooser.allows(Privilege.SELECT, resource.withColumn(column.name())))) {
        // The name of the table would reveal a part of the definition.
        throw new SqlException(
            SqlError.SPECIFIC_ACCESS_DENIED,
            "Access denied; %s needs SELECT on all tables of a definer's view or routine to choose the time at which it reads them"
                .formatted(chooser.account().quoted()));
      }
    }
  }
}
