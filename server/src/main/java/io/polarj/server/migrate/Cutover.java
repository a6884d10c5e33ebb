package io.polarj.server.migrate;

import io.polarj.server.config.StartException;
import io.polarj.server.migrate.MigrationState.Phase;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Ends a migration: waits for the source's last change, stops following, and opens the databases
 * for writes. It changes nothing on the source, and can be repeated after a failure. Single use.
 */
final class Cutover {
  /** A source that is still writable counts as stopped if it changes nothing for this long. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  private final Target target;
  private final String password;
  private final Duration timeout;
  private final Consumer<String> output;

  Cutover(Target target, String password, Duration timeout, Consumer<String> output) {
    this.target = target;
    this.password = password;
    this.timeout = timeout;
    this.output = output;
  }

  /** With {@code force}, the source is not contacted. */
  void run(boolean force, boolean ignoreDifferences) {
    MigrationState state = MigrationState.ofCopied(target);
    Plan plan = state.plan();
    if (state.phase() == Phase.FINISHED) {
      output.accept("the migration is already finished");
      return;
    }
    if (plan.audit().differences() > 0) {
      reportDifferences(
          "the last `polarj migrate verify` found differences (" + plan.audit().differences() + ")",
          ignoreDifferences);
    }
    List<String> events = List.of();
    if (force) {
      output.accept(
          "warning: changes that PolarJ has not applied are lost, accounts and counters are not copied again, and events stay disabled");
    } else {
      try (Client source = state.connectToSource(password)) {
        awaitLastChange(source);
        compareStopwords(source, plan, ignoreDifferences);
        Findings findings = new Findings();
        target.run(session -> {
          new Counters(source, session, state.plan().databases()).raise(session);
          new GlobalSettings(source, session, findings).report();
        });
        plan = copyAccounts(source, plan, findings);
        findings.print(output);
        events =
            source
                .query(
                    "SELECT event_schema s, event_name n FROM information_schema.events WHERE status = 'ENABLED' AND event_schema IN "
                        + Client.quoteAll(plan.databases()))
                .stream()
                .map(row -> Client.name(row.get("s")) + "." + Client.name(row.get("n")))
                .toList();
      }
    }
    target.execute("STOP REPLICA");
    Optional<BinlogPosition> wayBack = target.call(BinlogPosition::endOf);
    events.forEach(this::enable);
    target.execute(plan.store(Phase.FINISHED), "CHANGE REPLICATION SOURCE TO SOURCE_PASSWORD = ''");
    output.accept(
        "finished at "
            + MigrationState.of(target).applied()
            + "; PolarJ accepts writes to "
            + String.join(", ", plan.databases()));
    wayBack.ifPresentOrElse(
        position ->
            output.accept(
                "for the way back, the source can follow PolarJ from " + position.fileOptions()),
        () ->
            output.accept(
                "PolarJ writes no binlog, so the source cannot follow it; the setting is `binlog`"));
  }

  /** Replication cannot detect this difference, and the operator need not have run verify. */
  private void compareStopwords(Client source, Plan plan, boolean ignoreDifferences) {
    Set<String> differences = new LinkedHashSet<>();
    for (String database : plan.databases()) {
      target.run(session -> Stopwords.compare(source, session, database, differences::add));
    }
    if (!differences.isEmpty()) {
      differences.forEach(text -> output.accept("differs: " + text));
      reportDifferences("full-text indexes have differences", ignoreDifferences);
    }
  }

  private void reportDifferences(String failure, boolean ignored) {
    if (!ignored) {
      throw new StartException(
          failure + "; correct them and verify again, or accept them with --ignore-differences");
    }
    output.accept("warning: " + failure);
  }

  /** ALTER EVENT would otherwise make this session's account the definer. */
  private void enable(String event) {
    target.call(session -> {
      String create = session.query("SHOW CREATE EVENT " + event).getFirst().get("Create Event");
      session.execute(
          "ALTER"
              + create.substring("CREATE".length(), create.indexOf(" EVENT `"))
              + " EVENT "
              + event
              + " ENABLE");
      return null;
    });
  }

  private void awaitLastChange(Client source) {
    target.execute("START REPLICA");
    boolean writable = source.value("SELECT @@read_only + 0").equals("0");
    long deadline = System.nanoTime() + timeout.toNanos();
    String last = catchUp(source);
    while (true) {
      Retries.pause(writable ? QUIET : Duration.ZERO);
      String previous = last;
      last = catchUp(source);
      if (last.equals(previous) && !Snapshot.hasPreparedXa(source)) {
        break;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new StartException(
            "the source still changes the databases, or has a prepared XA transaction; stop its writers, for example with SET GLOBAL read_only = ON");
      }
    }
    if (writable) {
      output.accept(
          "warning: the source is not read-only, and its later changes will not reach PolarJ");
    }
  }

  private String catchUp(Client source) {
    BinlogPosition end = BinlogPosition.endOfSource(source);
    return MigrationState.await(target, timeout, now -> now.applied().includes(end)).lastChange();
  }

  /** Replication of selected databases leaves out account statements. */
  private Plan copyAccounts(Client source, Plan plan, Findings findings) {
    if (plan.accounts() == null) {
      return plan;
    }
    List<SourceAccount> accounts =
        SourceAccount.readAll(
            source, plan.databases(), Definition.readAll(source, plan.databases()), findings);
    List<String> names =
        target.call(session -> {
          List<String> own = MigrationState.of(target).plan().accounts();
          AccountCopy copy = new AccountCopy(session, accounts, own, findings);
          session.execute(
              plan.withAccounts(
                      Stream.concat(own.stream(), copy.names().stream()).distinct().toList())
                  .store(Phase.FOLLOWING));
          AccountCopy.drop(session, own);
          copy.create();
          copy.grant();
          return copy.names();
        });
    return plan.withAccounts(names);
  }
}
