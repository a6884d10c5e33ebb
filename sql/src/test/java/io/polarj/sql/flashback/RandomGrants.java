package io.polarj.sql.flashback;

import io.polarj.sql.protocol.SqlClient;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Two accounts and two nested roles whose privileges change at random. It has no model of them: the
 * oracles ask the server, with statements that use neither the bin nor the window.
 */
@NullMarked
final class RandomGrants implements AutoCloseable {
  private static final Set<Integer> DENIALS = Set.of(1044, 1142, 1143, 1227, 1356, 1370);
  private static final List<String> NAMES = List.of("u0", "u1");

  /** One life of an account: the same name is another user after DROP USER. */
  record User(String name, SqlClient sql) {
    /** Whether no statement is denied. They may fail for other reasons. */
    boolean may(String... statements) {
      return List.of(statements).stream().map(sql::error).noneMatch(DENIALS::contains);
    }
  }

  final List<User> users = new ArrayList<>();
  final List<String> log = new ArrayList<>();

  /** Each kind of statement, with "allowed" or "refused". */
  final Set<String> outcomes = new TreeSet<>();

  final SqlClient root;
  private final int port;
  private final Random random;

  RandomGrants(int port, long seed) throws SQLException {
    this.port = port;
    random = new Random(seed);
    root = new SqlClient(port, "root");
    admin("DROP ROLE IF EXISTS r0, r1", "CREATE ROLE r0, r1", "GRANT r1 TO r0");
    for (String name : NAMES) {
      users.add(create(name));
    }
  }

  private User create(String name) throws SQLException {
    admin(
        "DROP USER IF EXISTS " + name, "CREATE USER " + name, "GRANT SELECT ON test.* TO " + name);
    return new User(name, new SqlClient(port, name));
  }

  int next(int bound) {
    return random.nextInt(bound);
  }

  <T> T any(List<T> choices) {
    return choices.get(next(choices.size()));
  }

  String any(String... choices) {
    return any(List.of(choices));
  }

  void admin(String... statements) throws SQLException {
    log.addAll(List.of(statements));
    root.run(statements);
  }

  /** Runs a statement under test, and returns whether it succeeded. */
  boolean attempt(User user, String kind, String statement) {
    int error = user.sql.error(statement);
    log.add("%s: %s -> %d".formatted(user.name, statement, error));
    outcomes.add(kind + (error == 0 ? " allowed" : " refused"));
    return error == 0;
  }

  /** Makes one change. Each choice has the form "privileges ON level". */
  void change(List<String> granted, List<String> revoked) throws SQLException {
    User user = any(users);
    String grantee = any(user.name, user.name, user.name, "r0", "r1");
    switch (next(16)) {
      case 0 -> {
        user.sql.close();
        users.set(users.indexOf(user), create(user.name));
      }
      case 1, 2 -> {
        admin("GRANT r0 TO " + user.name);
        user.sql.run("SET ROLE ALL");
      }
      case 3 -> admin("REVOKE IF EXISTS r0 FROM " + user.name);
      case 4 -> admin("REVOKE ALL, GRANT OPTION FROM " + any("r0", "r1"));
      case 5, 6, 7, 8, 9 -> admin("REVOKE IF EXISTS " + any(revoked) + " FROM " + grantee);
      default -> admin("GRANT " + any(granted) + " TO " + grantee);
    }
  }

  @Override
  public void close() throws SQLException {
    root.close();
    for (User user : users) {
      user.sql.close();
    }
  }
}
