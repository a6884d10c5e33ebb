package io.polarj.server.monitor;

import io.polarj.sql.session.ClientInfo;
import java.util.Comparator;
import java.util.List;

/** A node's clients: running statements first, then open transactions, each the oldest first. */
public record SessionList(int total, List<ClientInfo> sessions) {
  private static final int MAX_SESSIONS = 200;
  private static final Comparator<ClientInfo> ORDER =
      Comparator.comparing((ClientInfo client) -> client.digest().isEmpty())
          .thenComparing(client -> client.transaction() == null)
          .thenComparingLong(client -> -client.seconds());

  static SessionList of(List<ClientInfo> clients) {
    return new SessionList(
        clients.size(), clients.stream().sorted(ORDER).limit(MAX_SESSIONS).toList());
  }
}
