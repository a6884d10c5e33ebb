package io.polarj.sql.bind.validate;

import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.view.ViewDefinition;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/** The alias of a derived table that stands for a view. */
public final class ViewAlias extends SqlIdentifier {
  private final ViewDefinition view;
  private final Privileges caller;
  private final Privileges owner;
  private final SqlNode asOf;

  ViewAlias(String alias, ViewDefinition view, Privileges caller, Privileges owner, SqlNode asOf) {
    super(alias, SqlParserPos.ZERO);
    this.view = view;
    this.caller = caller;
    this.owner = owner;
    this.asOf = asOf;
  }

  /** The alias of an item of FROM that is a view, or else null. */
  public static ViewAlias of(SqlNode item) {
    return (item.getKind() == SqlKind.AS && ((SqlCall) item).operand(1) instanceof ViewAlias alias)
        ? alias
        : null;
  }

  public ViewDefinition view() {
    return view;
  }

  /** The privileges under which the view is used. */
  public Privileges caller() {
    return caller;
  }

  /** The privileges under which the view uses its tables. */
  public Privileges owner() {
    return owner;
  }

  /** The expression of AS OF on this view or on one that contains it, or null. */
  public SqlNode asOf() {
    return asOf;
  }

  ViewAlias renamed(String alias) {
    return new ViewAlias(alias, view, caller, owner, asOf);
  }
}
