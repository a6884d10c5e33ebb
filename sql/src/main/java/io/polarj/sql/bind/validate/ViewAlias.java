package io.polarj.sql.bind.validate;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.parse.ast.TableModifiers;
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
  private final AccountName definer;
  private final TableModifiers modifiers;

  ViewAlias(
      String alias,
      ViewDefinition view,
      Privileges caller,
      Privileges owner,
      AccountName definer,
      TableModifiers modifiers) {
    super(alias, SqlParserPos.ZERO);
    this.view = view;
    this.caller = caller;
    this.owner = owner;
    this.definer = definer;
    this.modifiers = modifiers;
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

  /** Those of the view's name, with the time of a view that contains it. */
  public TableModifiers modifiers() {
    return modifiers;
  }

  ViewAlias renamed(String alias) {
    return new ViewAlias(alias, view, caller, owner, definer, modifiers);
  }

  /** The account as which the view runs, or null for that of the session. */
  AccountName definer() {
    return definer;
  }

  /** References with equal uses have the same rows. */
  public record Use(
      ViewDefinition view,
      AccountName definer,
      SqlNode asOf,
      ReadMode lock,
      LockMode programLock,
      TableHints hints) {}

  public Use use() {
    return new Use(
        view(),
        definer,
        modifiers().asOf(),
        modifiers().lock(),
        modifiers().programLock(),
        modifiers().hints());
  }
}
