package io.polarj.sql.metadata.view;

import io.polarj.engine.api.ObjectKey;
import io.polarj.sql.metadata.ObjectType;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Resource;
import java.util.List;

/**
 * A view as the dictionary stores it. Column types are not stored: they follow the base tables.
 *
 * @param query the canonical text, with qualified names and without {@code *}
 * @param localQuery the text without the view's own database, so that a dump loads under another
 *     name
 * @param columns the column list of CREATE VIEW; empty if the query names the columns
 * @param collation the collation of the query's string literals
 */
public record ViewDefinition(
    String schema,
    String name,
    String query,
    String localQuery,
    List<String> columns,
    Algorithm algorithm,
    AccountName definer,
    Security security,
    CheckOption checkOption,
    String clientCharset,
    String collation) {
  public static final ObjectType<ViewDefinition> TYPE =
      new ObjectType<>(ObjectKey.Kind.VIEW, ViewDefinition.class);

  public enum Algorithm {
    UNDEFINED,
    MERGE,
    TEMPTABLE
  }

  public enum Security {
    DEFINER,
    INVOKER
  }

  public enum CheckOption {
    NONE,
    LOCAL,
    CASCADED
  }

  public Resource resource() {
    return Resource.table(schema, name);
  }

  public String fullName() {
    return schema + "." + name;
  }

  public ViewDefinition renamed(String newName) {
    return new ViewDefinition(
        schema,
        newName,
        query,
        localQuery,
        columns,
        algorithm,
        definer,
        security,
        checkOption,
        clientCharset,
        collation);
  }
}
