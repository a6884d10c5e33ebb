package io.polarj.sql.bind.validate;

import io.polarj.sql.bind.validate.FromColumns.Column;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.view.ViewDefinition;

/**
 * A reference to a column, with the privileges that apply where it is written.
 *
 * @param outermostView the view that a refusal names instead of the column; null outside views
 */
record ColumnRead(Column column, Privileges privileges, ViewDefinition outermostView) {
  /** Requires SELECT on the column, and on the columns from which a view or query computes it. */
  void require() {
    Resource source = privileges.unrestricted() ? null : column.item().resource();
    if (source != null && !privileges.allows(Privilege.SELECT, source.withColumn(column.name()))) {
      throw outermostView == null
          ? privileges.denied(Privilege.SELECT, source.withColumn(column.name()))
          : SqlError.VIEW_INVALID.with(outermostView.schema(), outermostView.name());
    }
    if (column.item().query() != null) {
      column.item().query().requireReadable(column.ordinal());
    }
  }
}
