package io.polarj.verify.loss;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.logstore.protocol.Member;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.health.ClusterHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Loses every set of hosts in the simulator, and follows the steps that {@code polarj status}
 * names. Writes must resume at the cost that the quorums imply. The hosts then return, and once the
 * cluster is called healthy, it must survive every promised loss.
 *
 * <p>The seed decides where the primary runs, whether the volume is growing, and whether the hosts
 * return with their disks. {@code -Dpolarj.seeds} runs more seeds.
 */
@Tag("heavy")
@NullMarked
final class HostLossSimulationTest {
  private static final int STABLE_STEPS = 8;

  static List<Loss> losses() {
    return Loss.all();
  }

  @Test
  void theLossesAreCountedUpToSymmetry() {
    // Three zones are a multiset of their states, of which each has 2, 2, 3 or 4.
    assertThat(losses()).hasSize(2 * (4 + 4 + 10 + 20));
    assertThat(Deployment.THREE_HOSTS.promisedLosses()).hasSize(3);
    assertThat(Deployment.THREE_ZONES.promisedLosses()).hasSize(3 * 4);
  }

  @ParameterizedTest
  @MethodSource("losses")
  void theNamedStepsRecoverTheClusterAndItsRedundancyReturns(Loss loss) {
    long first = Long.getLong("polarj.seed", 1);
    for (long seed = first; seed < first + Long.getLong("polarj.seeds", 1); seed++) {
      try {
        run(loss, seed * 1_000 + losses().indexOf(loss));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(loss + " fails with -Dpolarj.seed=" + seed, e);
      }
    }
  }

  private static void run(Loss loss, long seed) {
    SimSite site = healthySite(loss.deployment(), seed);
    List<SimMachine> lost = site.named(loss.hosts());
    if (site.random.chance(0.3)) {
      site.ask(operator ->
          operator.growVolume(
              ClusterIdentity.VOLUME, (Ledger.CHUNKS + 1L) * SimPrimary.CHUNK_BYTES));
    }
    lost.forEach(SimMachine::crash);
    SimOperator operator = recover(site, loss);
    assertThat(operator.cost())
        .as("the cost of %s", operator.commands())
        .isEqualTo(loss.expectedCost());
    if (operator.cost() == Loss.Cost.RESTORE) {
      return;
    }

    site.runFor(2 * SimSite.LOG_LOSS_NANOS);
    for (SimMachine machine : lost) {
      // The manual keeps the disks of an abandoned majority offline.
      if (operator.cost() == Loss.Cost.LOST_WRITES || site.random.chance(0.3)) {
        machine.replace();
      }
      machine.start();
    }
    awaitHealth(site);

    List<List<String>> promised = loss.deployment().promisedLosses();
    Loss next =
        new Loss(
            loss.deployment(),
            promised.get(site.random.nextInt(promised.size())),
            site.random.chance(0.5));
    site.named(next.hosts()).forEach(SimMachine::crash);
    assertThat(recover(site, next).cost())
        .as("the cost of %s", next)
        .isLessThan(Loss.Cost.LOST_WRITES);
  }

  static List<List<String>> halves() {
    return Deployment.THREE_ZONES_IN_LOG_MODE.promisedLosses().subList(0, 2);
  }

  /** With its spare log node, the half that has the primary could commit without the survivors. */
  @ParameterizedTest
  @MethodSource("halves")
  void hostsThatAreCutOffBeforeTheirLossTakeNoCommitWithThem(List<String> hosts) {
    Loss loss = new Loss(Deployment.THREE_ZONES_IN_LOG_MODE, hosts, true);
    SimSite site = healthySite(loss.deployment(), 1);
    site.promote(site.named(hosts).getFirst());
    awaitHealth(site);

    site.cutOff(site.named(hosts), true);
    site.runFor(3 * SimSite.LOG_LOSS_NANOS);
    site.named(hosts).forEach(SimMachine::crash);

    assertThat(recover(site, loss).cost()).isEqualTo(Loss.Cost.COMMANDS);
  }

  private static SimSite healthySite(Deployment deployment, long seed) {
    SimSite site = new SimSite(deployment, seed);
    site.until("the first writes", () -> site.ledger.isAheadOf(new Ledger(), deployment.usesLog()));
    site.until("a healthy start", () -> ClusterHealth.findings(site.facts()).isEmpty());
    return site;
  }

  /** Follows the named steps until writes resume, or only a restore remains. */
  private static SimOperator recover(SimSite site, Loss loss) {
    if (loss.takesStore()) {
      site.rebuildStore();
    }
    site.step(); // Acknowledgements from before the loss may be in flight.
    Ledger before = site.ledger.copy();
    SimOperator operator = new SimOperator(site);
    site.until(
        "writes after " + loss,
        () -> {
          operator.act();
          return operator.cost() == Loss.Cost.RESTORE
              || site.ledger.isAheadOf(before, loss.deployment().usesLog());
        });
    return operator;
  }

  /**
   * Waits as {@code polarj host wait} does, and checks its verdict against the hosts' own state.
   */
  private static void awaitHealth(SimSite site) {
    SimOperator operator = new SimOperator(site);
    int[] stable = {0};
    site.until(
        "a healthy cluster",
        () -> {
          stable[0] = operator.act() ? stable[0] + 1 : 0;
          return stable[0] == STABLE_STEPS;
        });
    assertThat(operator.commands()).allMatch(command -> command.startsWith("ctl recommission"));
    site.deployment.promisedLosses().forEach(lost -> assertSurvives(site, lost));
  }

  private static void assertSurvives(SimSite site, List<String> lost) {
    List<SimMachine> left = new ArrayList<>(site.running());
    left.removeAll(site.named(lost));
    for (int index = 0; index < Ledger.CHUNKS; index++) {
      int chunk = index;
      assertThat(left)
          .as("the voters of chunk %d without %s", chunk, lost)
          .filteredOn(machine ->
              machine.replicas().stream()
                  .anyMatch(
                      it -> it.chunk().index() == chunk && it.voters().contains(machine.node())))
          .hasSizeGreaterThanOrEqualTo((site.deployment.copies() + 1) / 2);
    }
    Predicate<Member> survives =
        member -> left.stream().anyMatch(machine -> machine.serves(member));
    site.grant()
        .ifPresent(grant -> {
          assertThat(grant.isReadQuorum(survives)).as("%s without %s", grant, lost).isTrue();
          assertThat(grant.layout().pageServers()).anyMatch(survives);
        });
  }
}
