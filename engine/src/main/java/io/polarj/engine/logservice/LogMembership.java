package io.polarj.engine.logservice;

import io.polarj.logstore.control.Directory;
import io.polarj.logstore.control.LogSupervisor;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.logstore.writer.QuorumWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the members of a log complete for one writer. It runs the {@link LogSupervisor} and any
 * {@link Evacuation}, stores their decisions in the directory, and passes each new grant to the
 * writer. Confined to the loop.
 */
final class LogMembership implements Directory, AutoCloseable {
  private static final int GRANT_ATTEMPTS = 10;
  private static final long EVACUATION_STEP_NANOS = 1_000_000_000L;

  private final LogConnection connection;
  private final QuorumWriter writer;
  private final long writerEpoch;
  private final LogSupervisor supervisor;
  private final Ticker evacuationSteps;
  private final Map<Member, Member> spareByLost = new HashMap<>();
  private LogDirectory.Spares spares = new LogDirectory.Spares(List.of(), List.of());
  private Runnable unfollow = () -> {};
  private boolean updating;
  private boolean listing;
  private boolean evacuating;
  private boolean closed;

  LogMembership(LogConnection connection, QuorumWriter writer, long writerEpoch) {
    this.connection = connection;
    this.writer = writer;
    this.writerEpoch = writerEpoch;
    this.supervisor =
        new LogSupervisor(
            connection.loop, connection.network, connection.settings.loss().toNanos(), this);
    this.evacuationSteps = new Ticker(connection.loop, EVACUATION_STEP_NANOS, this::evacuate);
  }

  /** Blocks. The previous writer may be changing the members meanwhile. */
  static Grant grantToNewWriter(LogDirectory directory) throws IOException {
    for (int attempt = 0; attempt < GRANT_ATTEMPTS; attempt++) {
      Optional<Grant> newest = directory.grant();
      Grant next = newest.orElseThrow(LogStorage::unknownLog).forNewWriter();
      if (directory.replace(newest, next)) {
        return next;
      }
    }
    throw new IOException("other nodes keep taking over the log");
  }

  void start() {
    unfollow = connection.follow(writer::advance);
    writer.advance(connection.grant());
    supervisor.start();
    evacuationSteps.start();
  }

  private void evacuate() {
    if (evacuating) {
      return;
    }
    evacuating = true;
    Grant before = grant();
    connection.submit(() -> {
      try {
        connection
            .directory
            .evacuation()
            .flatMap(evacuation -> evacuation.next(before))
            .ifPresent(
                next -> connection.loop.execute(() -> update(before, before.withLayout(next))));
      } finally {
        connection.loop.execute(() -> evacuating = false);
      }
    });
  }

  void renewGrant() {
    update(grant(), grant().renew());
  }

  @Override
  public Grant grant() {
    return connection.grant();
  }

  @Override
  public void update(Grant expected, Grant next) {
    if (closed || updating || expected.writerEpoch() != writerEpoch) {
      return;
    }
    updating = true;
    connection.submit(() -> {
      try {
        connection.directory.replace(Optional.of(expected), next);
        connection.refresh();
      } finally {
        connection.loop.execute(() -> updating = false);
      }
    });
  }

  /**
   * Answers from the latest list of spares, and requests a new one for the supervisor's next tick.
   */
  @Override
  public Optional<Member> spareFor(Member lost) {
    listSpares();
    Layout layout = grant().layout();
    boolean isLogNode = layout.hasLogNode(lost.id());
    List<Member> members = isLogNode ? grant().allNodes() : layout.pageServers();
    List<Member> running = isLogNode ? spares.logNodes() : spares.pageServers();
    spareByLost.values().removeIf(members::contains);
    List<Member> taken =
        Stream.concat(
                members.stream().filter(member -> !member.equals(lost)),
                spareByLost.values().stream())
            .toList();
    List<Member> others = running.stream().filter(spare -> !members.contains(spare)).toList();
    return Optional.ofNullable(
        spareByLost.computeIfAbsent(
            lost, _ -> Placement.choose(others, lost.zone(), taken).orElse(null)));
  }

  private void listSpares() {
    if (!listing) {
      listing = true;
      connection.submit(() -> {
        try {
          LogDirectory.Spares found = connection.directory.spares();
          connection.loop.execute(() -> {
            spares = found;
            spareByLost.clear(); // An unused choice must not keep a spare from another member.
          });
        } finally {
          connection.loop.execute(() -> listing = false);
        }
      });
    }
  }

  @Override
  public void close() {
    closed = true;
    unfollow.run();
    evacuationSteps.close();
    supervisor.close();
  }
}
