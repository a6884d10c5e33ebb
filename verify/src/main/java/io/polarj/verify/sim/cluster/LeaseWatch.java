package io.polarj.verify.sim.cluster;

import io.polarj.replication.failover.NodeHost;
import io.polarj.replication.failover.PrimaryLease;
import io.polarj.verify.sim.rewrite.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that no earlier primary holds its lease when a node begins to serve (H1). Clients notice a
 * violation only if they write to one primary and read from the other within a fraction of a
 * second.
 */
@NullMarked
public final class LeaseWatch {
  static final List<Redirect> REDIRECTS = List.of(observe("recover"), observe("serve"));

  private record Term(NodeProcess node, PrimaryLease lease) {
    void requireEnded() {
      if (lease.held()) {
        throw new AssertionError("H1: a successor serves while this node holds its lease");
      }
    }
  }

  /** In the order in which the nodes have fenced their volume. */
  private static final List<Term> TERMS = new ArrayList<>();

  private LeaseWatch() {}

  private static Redirect observe(String method) {
    return Redirect.of("io/polarj/replication/failover/NodeHost", method, LeaseWatch.class)
        .in("io/polarj/replication/failover/NodeAgent");
  }

  public static CompletableFuture<Void> recover(NodeHost host, PrimaryLease lease) {
    TERMS.add(new Term(NodeProcess.current().orElseThrow(), lease));
    return host.recover(lease);
  }

  public static void serve(NodeHost host, Set<String> leaseHolders) {
    NodeProcess node = NodeProcess.current().orElseThrow();
    List<Term> earlier =
        TERMS.reversed().stream()
            .dropWhile(term -> !term.node.equals(node))
            .skip(1)
            .filter(term -> term.node.sharesDatabaseWith(node))
            .toList();
    earlier.forEach(term -> term.node.check(term::requireEnded));
    TERMS.removeAll(earlier);
    host.serve(leaseHolders);
  }
}
