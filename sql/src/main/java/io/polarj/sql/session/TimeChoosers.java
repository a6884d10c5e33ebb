package io.polarj.sql.session;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.session.SessionSecurity.Invoker;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the accounts that have chosen the time of a past read through the session's state.
 *
 * <p>A definer's view or routine may restrict access by the contents of a table, and at an earlier
 * time it would grant what has since been withdrawn. An account that chooses the time must
 * therefore be able to read the tables itself. Used by the connection's thread only.
 */
@NullMarked
public record TimeChoosers(Session session) {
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

  /** The account that set polarj_as_of_timestamp. Empty if the variable is not set. */
  public List<Privileges> ofVariable() {
    return variableSetter().map(session.security()::reloaded).toList();
  }

  /**
   * The accounts that may have moved NOW(), and with it an AS OF clause that a definer wrote. Empty
   * unless SET timestamp is in effect.
   */
  public List<Privileges> ofClock() {
    return clockSetters().map(session.security()::reloaded).toList();
  }

  /** While the accounts are unchanged, equal keys mean equal choosers. */
  String planKey() {
    if (variable().isEmpty() && !session.statement().timeIsSet()) {
      return "";
    }
    return Stream.of(variableSetter(), clockSetters())
        .map(choosers -> choosers.map(Privileges::planKey).toList().toString())
        .collect(Collectors.joining());
  }

  private String variable() {
    return session.variable(QueryVariables.AS_OF_TIMESTAMP);
  }

  /** The outermost caller from which the value was inherited, or else the current account. */
  private Stream<Privileges> variableSetter() {
    String time = variable();
    if (time.isEmpty()) {
      return Stream.empty();
    }
    Privileges setter = session.privileges();
    for (Invoker invoker : session.security().invokers()) {
      if (!invoker.variables().get(QueryVariables.AS_OF_TIMESTAMP).equals(time)) {
        break;
      }
      setter = invoker.privileges();
    }
    return Stream.of(setter);
  }

  private Stream<Privileges> clockSetters() {
    return session.statement().timeIsSet()
        ? Stream.concat(
            Stream.of(session.privileges()),
            session.security().invokers().stream().map(Invoker::privileges))
        : Stream.empty();
  }
}
