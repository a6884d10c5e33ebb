package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.account.Resource.Level;
import io.polarj.sql.parse.ast.AccountCommand;
import io.polarj.sql.parse.ast.AccountCommand.ChangePrivileges;
import io.polarj.sql.parse.ast.AccountCommand.ChangeRoles;
import io.polarj.sql.parse.ast.AccountCommand.PrivilegeSpec;
import io.polarj.sql.parse.ast.AccountCommand.RevokeAll;
import io.polarj.sql.parse.ast.AccountReference;
import java.util.ArrayList;
import java.util.List;

/** Parses GRANT and REVOKE, after their first word. Single use. */
final class GrantParser {
  private static final int MAX_NAME_LENGTH = 128;

  private final TokenCursor tokens;
  private final boolean revoke;

  GrantParser(TokenCursor tokens, boolean revoke) {
    this.tokens = tokens;
    this.revoke = revoke;
  }

  AccountCommand parse() {
    boolean ifExists = revoke && tokens.acceptAll("IF", "EXISTS");
    boolean all = tokens.accept("ALL");
    if (all) {
      tokens.accept("PRIVILEGES");
      if (revoke && tokens.acceptSymbol(",")) {
        tokens.expect("GRANT");
        tokens.expect("OPTION");
        return new RevokeAll(grantees(), ignoreUnknownUser());
      }
    } else if (!hasOnClause()) {
      return new ChangeRoles(
          revoke,
          AccountParser.names(tokens),
          grantees(),
          !revoke && tokens.acceptAll("WITH", "ADMIN", "OPTION"),
          ifExists,
          ignoreUnknownUser());
    }
    List<PrivilegeSpec> privileges = new ArrayList<>();
    if (!all) {
      tokens.list(this::privilege).forEach(privileges::addAll);
    }
    tokens.expect("ON");
    Resource on = resource();
    if (revoke && all && on.equals(Resource.GLOBAL)) {
      return new RevokeAll(grantees(), ignoreUnknownUser());
    }
    if (all) {
      Privilege.all(on.level())
          .forEach(privilege -> privileges.add(new PrivilegeSpec(privilege, null)));
    }
    List<AccountReference> users = grantees();
    if (!revoke && tokens.acceptAll("WITH", "GRANT", "OPTION")) {
      privileges.add(new PrivilegeSpec(Privilege.GRANT_OPTION, null));
    }
    privileges.forEach(spec -> checkLevel(spec, on.level()));
    return new ChangePrivileges(revoke, on, privileges, all, users, ifExists, ignoreUnknownUser());
  }

  private boolean ignoreUnknownUser() {
    return revoke && tokens.acceptAll("IGNORE", "UNKNOWN", "USER");
  }

  private boolean hasOnClause() {
    int ahead = 0;
    while (tokens.peek(ahead).kind() != TokenKind.END && !tokens.peek(ahead).is("ON")) {
      ahead++;
    }
    return tokens.peek(ahead).is("ON");
  }

  private List<AccountReference> grantees() {
    tokens.expect(revoke ? "FROM" : "TO");
    return AccountParser.references(tokens);
  }

  private List<PrivilegeSpec> privilege() {
    if (tokens.accept("USAGE")) {
      return List.of();
    }
    // In reverse, so that CREATE VIEW is tried before CREATE.
    for (Privilege privilege : List.of(Privilege.values()).reversed()) {
      if (tokens.acceptAll(privilege.sqlName().split(" "))) {
        if (!tokens.acceptSymbol("(")) {
          return List.of(new PrivilegeSpec(privilege, null));
        }
        List<PrivilegeSpec> columns = tokens.list(() -> new PrivilegeSpec(privilege, name()));
        tokens.expectSymbol(")");
        return columns;
      }
    }
    throw SqlError.NOT_SUPPORTED_YET.with("the privilege " + tokens.name());
  }

  private Resource resource() {
    boolean function = tokens.accept("FUNCTION");
    if (function || tokens.accept("PROCEDURE")) {
      String first = name();
      return tokens.acceptSymbol(".")
          ? Resource.routine(function, first, name())
          : Resource.routine(function, "", first);
    }
    tokens.accept("TABLE");
    if (tokens.acceptSymbol("*")) {
      if (!tokens.acceptSymbol(".")) {
        return Resource.database("");
      }
      tokens.expectSymbol("*");
      return Resource.GLOBAL;
    }
    String first = name();
    if (!tokens.acceptSymbol(".")) {
      return Resource.table("", first);
    }
    return tokens.acceptSymbol("*") ? Resource.database(first) : Resource.table(first, name());
  }

  private String name() {
    if (tokens.peek().text().isEmpty() || tokens.peek().text().length() > MAX_NAME_LENGTH) {
      throw tokens.syntaxError();
    }
    return tokens.name();
  }

  private static void checkLevel(PrivilegeSpec spec, Level level) {
    if (spec.privilege().dynamic() && level != Level.GLOBAL) {
      throw SqlError.ILLEGAL_PRIVILEGE_LEVEL.with(spec.privilege().sqlName());
    }
    if (level == Level.DATABASE && !spec.privilege().appliesTo(level)) {
      throw SqlError.WRONG_USAGE.with("DB GRANT", "GLOBAL PRIVILEGES");
    }
    boolean valid =
        spec.column() == null
            ? spec.privilege().appliesTo(level)
            : level == Level.TABLE && spec.privilege().appliesTo(Level.COLUMN);
    if (!valid) {
      throw SqlError.ILLEGAL_GRANT.with(spec.privilege().sqlName());
    }
  }
}
