package io.polarj.verify.loss;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.logstore.control.Directory;
import io.polarj.logstore.control.LogSupervisor;
import io.polarj.logstore.control.LostGrant;
import io.polarj.logstore.control.Placement;
import io.polarj.logstore.control.Relocation;
import io.polarj.logstore.control.Replacements;
import io.polarj.logstore.page.PageClient;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.LogMessage;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage;
import io.polarj.logstore.reader.HoldReports;
import io.polarj.logstore.writer.QuorumWriter;
import io.polarj.logstore.writer.Stall;
import io.polarj.polarctrl.protocol.LogGrantReply;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.role.CtrlLogDirectory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A primary's end of the log. It connects the production writer, supervisor and decisions to
 * PolarCtrl, as the engine's threads do, checks the recovered log and page, and keeps committing.
 */
@NullMarked
final class SimLogWriter implements Directory, QuorumWriter.Listener {
  private final SimSite site;
  private final SimProcess process;
  private final long volumeEpoch;
  private final Replacements replacements = new Replacements();
  private @Nullable Grant grant;
  private @Nullable QuorumWriter writer;
  private @Nullable PageClient pages;
  private boolean checked;

  SimLogWriter(SimSite site, SimProcess process, long volumeEpoch) {
    this.site = site;
    this.process = process;
    this.volumeEpoch = volumeEpoch;
    findGrant();
  }

  private CompletableFuture<LogGrantReply> readGrant() {
    return process.polarCtrl.logGrant(ClusterIdentity.VOLUME);
  }

  private CompletableFuture<Relocation> survey() {
    return process
        .polarCtrl
        .status()
        .thenApply(status -> CtrlLogDirectory.relocation(status, List.of()));
  }

  private CompletableFuture<LogGrantReply> store(String expected, Grant next) {
    return process.polarCtrl.replaceLogGrant(
        ClusterIdentity.VOLUME, volumeEpoch, expected, CtrlLogDirectory.encode(next));
  }

  private void findGrant() {
    process.retry(
        this::readGrant,
        stored ->
            SimSite.decode(stored.grant())
                .map(Grant::forNewWriter)
                .ifPresentOrElse(
                    next ->
                        process.retry(
                            () -> store(stored.grant(), next), reply -> begin(reply, next)),
                    () -> process.retry(this::survey, this::createOrRebuild)));
  }

  private void createOrRebuild(Relocation running) {
    if (site.ledger.hasCommits()) {
      Map<Long, LogMessage.Fetched> answers = new TreeMap<>();
      Links links =
          new Links(
              process.network,
              message -> {
                if (message instanceof LogMessage.Fetched answer) {
                  answers.put(answer.status().nodeId(), answer);
                }
              });
      running
          .serving()
          .forEach(node -> links.send(node, new LogMessage.Fetch(node.id(), 0, 0, 0, 0)));
      process.later(() -> storeFirst(LostGrant.rebuild(answers, true)));
    } else {
      boolean allReport = running.spares().all().size() == 3 * site.machines.size();
      storeFirst(
          Placement.first(running.spares())
              .filter(_ -> allReport)
              .map(layout -> Grant.initial(0, layout)));
    }
  }

  /** The pause lets the page servers of a new log see its first grant. */
  private void storeFirst(Optional<Grant> first) {
    Runnable again = () -> process.loop.schedule(1_000 * SimSite.MILLIS, this::findGrant);
    first.ifPresentOrElse(next -> process.retry(() -> store("", next), _ -> again.run()), again);
  }

  private void begin(LogGrantReply reply, Grant own) {
    if (!reply.replaced()) {
      findGrant();
      return;
    }
    grant = own;
    writer = new QuorumWriter(process.loop, process.network, SimSite.LOG, own, this);
    pages =
        new PageClient(
            process.loop,
            process.network,
            CounterPages.FORMAT,
            SimSite.LOG,
            SimSite.PAGES,
            own.layout().pageServers());
    writer.start();
    new LogSupervisor(process.loop, process.network, SimSite.LOG_LOSS_NANOS, this).start();
    process.poll(this::readGrant, this::learn);
    process.poll(
        this::survey,
        found -> {
          replacements.offer(found.spares());
          found.next(grant()).ifPresent(next -> update(grant(), grant().withLayout(next)));
        });
  }

  private void learn(LogGrantReply reply) {
    SimSite.decode(reply.grant())
        .filter(next -> next.epoch() > grant().epoch() || next.equals(grant().established()))
        .ifPresent(next -> {
          grant = next;
          requireNonNull(writer).advance(next);
          requireNonNull(pages).useServers(next.layout().pageServers());
        });
  }

  @Override
  public Grant grant() {
    return requireNonNull(grant);
  }

  /** The supervisor repeats an update that is refused. */
  @Override
  public void update(Grant expected, Grant next) {
    var _ = store(CtrlLogDirectory.encode(expected), next).thenAccept(this::learn);
  }

  @Override
  public Optional<Member> spareFor(Member lost) {
    return replacements.spareFor(lost, grant());
  }

  @Override
  public void recovered(long endLsn) {
    site.ledger.recovered(endLsn);
    requireNonNull(pages)
        .read(
            CounterPages.PAGE_ID,
            endLsn,
            endLsn,
            (outcome, page) -> {
              if (outcome == PageMessage.Outcome.UNAVAILABLE) {
                recovered(endLsn);
                return;
              }
              assertThat(page.length == 0 ? 0 : CounterPages.count(page))
                  .as("the commits in the page")
                  .isEqualTo(endLsn);
              checked = true;
              commit(new HoldReports(new Links(process.network, _ -> {})));
            });
  }

  private void commit(HoldReports holds) {
    QuorumWriter log = requireNonNull(writer);
    if (log.hasRoom()) {
      log.append(log.endLsn(), log.endLsn() + 1, new byte[1]);
    }
    holds.send(
        grant().layout().logNodes(), Placement.PRIMARY_HOLDER_ID, log.epoch(), log.durableLsn(), 0);
    requireNonNull(pages).releaseVersionsBelow(log.durableLsn(), grant().writerEpoch());
    process.later(() -> commit(holds));
  }

  @Override
  public void progressed(long durableLsn) {
    site.ledger.committed(durableLsn);
  }

  @Override
  public void stalled(Stall stall) {
    if (stall == Stall.RECOVERY_INCOMPLETE) {
      update(grant(), grant().renew());
    }
  }

  @Override
  public void stopped(String reason) {
    process.kill();
  }

  boolean serves() {
    return checked;
  }

  @Override
  public String toString() {
    return "with the grant " + grant;
  }
}
