package io.polarj.sql.session;

import io.polarj.sql.metadata.account.Privileges;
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
