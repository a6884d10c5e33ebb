package io.polarj.engine.logservice;

import io.polarj.logstore.control.Directory;
import io.polarj.logstore.control.LogSupervisor;
import io.polarj.logstore.control.Relocation;
import io.polarj.logstore.control.Replacements;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.Ticker;
import io.polarj.logstore.writer.QuorumWriter;
import java.io.IOException;
import java.util.Optional;

/**
 * Keeps the members of a log complete for one writer. It runs the {@link LogSupervisor} and any
 * {@link Relocation}, stores their decisions in the directory, and passes each new grant to the
 * writer. Confined to the loop.
 */
final class LogMembership implements Directory, AutoCloseable {
  private static final int GRANT_ATTEMPTS = 10;
  private static final long SURVEY_INTERVAL_NANOS = 1_000_000_000L;

  private final LogConnection connection;
  private final QuorumWriter writer;
  private final long writerEpoch;
  private final LogSupervisor supervisor;
  private final Ticker surveys;
  private final Replacements replacements = new Replacements();
  private Runnable unfollow = () -> {};
  private boolean updating;
  private boolean surveying;
  private boolean closed;

  LogMembership(LogConnection connection, QuorumWriter writer, long writerEpoch) {
    this.connection = connection;
    this.writer = writer;
    this.writerEpoch = writerEpoch;
    this.supervisor =
        new LogSupervisor(
            connection.loop, connection.network, connection.settings.loss().toNanos(), this);
    this.surveys = new Ticker(connection.loop, SURVEY_INTERVAL_NANOS, this::survey);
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
    surveys.start();
  }

  /** Refreshes the list of spares, and takes the next step of a relocation. */
  private void survey() {
    if (surveying) {
      return;
    }
    surveying = true;
    Grant before = grant();
    connection.submit(() -> {
      try {
        Relocation found = connection.directory.relocation();
        connection.loop.execute(() -> {
          replacements.offer(found.spares());
          found.next(before).ifPresent(next -> update(before, before.withLayout(next)));
        });
      } finally {
        connection.loop.execute(() -> surveying = false);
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

  @Override
  public Optional<Member> spareFor(Member lost) {
    return replacements.spareFor(lost, grant());
  }

  @Override
  public void close() {
    closed = true;
    unfollow.run();
    surveys.close();
    supervisor.close();
  }
}
