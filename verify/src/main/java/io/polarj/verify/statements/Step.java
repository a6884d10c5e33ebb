package io.polarj.verify.statements;

/** One statement of a history and the connection that runs it. Its text is one line of a case. */
record Step(Client client, String sql) {
  enum Client {
    /** The account of the server's URL. */
    A(""),
    /** A second connection of the same account. */
    B("B: "),
    /** The account {@code case_u}, which the history creates. */
    U("U: ");

    private final String prefix;

    Client(String prefix) {
      this.prefix = prefix;
    }
  }

  static Step parse(String line) {
    for (Client client : Client.values()) {
      if (client != Client.A && line.startsWith(client.prefix)) {
        return new Step(client, line.substring(client.prefix.length()));
      }
    }
    return new Step(Client.A, line);
  }

  /** The first word of the statement. */
  String verb() {
    return sql.split(" ", 2)[0];
  }

  @Override
  public String toString() {
    return client.prefix + sql;
  }
}
