package io.polarj.server.config;

/**
 * The fixed identity of a database node. Node 0 is named {@code primary} and node N {@code
 * replica-N}, after the roles they start in, except that a multi-host cluster numbers its nodes
 * after their hosts. A node keeps its name when its role changes.
 *
 * @param port the client port that leads to the node at first
 * @param primaryPort the client port that always leads to the primary
 * @param promotable whether clients could reach this node if it became the primary
 */
public record NodeSpec(String name, int number, int port, int primaryPort, boolean promotable) {
  private static final String REPLICA = "replica-";

  public NodeSpec(int number, int port, int primaryPort, boolean promotable) {
    this(name(number), number, port, primaryPort, promotable);
  }

  public static String name(int number) {
    return number == 0 ? "primary" : REPLICA + number;
  }

  public static int numberOf(String name) {
    int dash = name.indexOf('-');
    return dash < 0 ? 0 : Integer.parseInt(name.substring(dash + 1));
  }
}
