package io.polarj.polarctrl.raft;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.view.StoreView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftClientReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One instance of the built-in store. Ratis replicates a log of {@link StoreWrite}s, and its leader
 * owns the store: {@link #acquire} returns a {@link CtrlStore} that is valid for one term.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A save returns once a majority of the members has synced it.
 *   <li>At most one instance answers clients at a time ({@link OwnerLease}).
 *   <li>A member ID is tied to one directory, so a lost log never votes ({@link MemberDirectory}).
 *   <li>A store is created only while every instance reports that it holds none.
 * </ul>
 *
 * <p>A thread supervises the Raft server. It opens the directory, creates or joins the group, and
 * restarts the server after a failure. On the leader it also replaces members that have lost their
 * directory, and transfers the leadership when this instance cannot use it. Thread-safe.
 */
public final class ReplicatedStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedStore.class);
  private static final long TICK_MILLIS = 100;
  private static final long LEASE_POLL_MILLIS = 20;
  private static final long RESTART_MILLIS = 1_000;
  private static final Duration ABSENT_INSTANCE_TIMEOUT = Duration.ofSeconds(8);

  /** The first start of Ratis loads many classes, which is slow on a busy host. */
  private static final Duration CREATION_TIMEOUT = Duration.ofSeconds(45);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

  private final StoreSettings settings;
  private final EventLoop loop;
  private final PeerNetwork network;
  private final InstanceLog log;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread supervisor =
      Thread.ofPlatform().daemon().name("ctrl-supervisor").unstarted(this::supervise);

  // Only the supervisor writes these.
  private volatile MemberDirectory directory;
  private volatile RaftMember member;
  private volatile String failure = "";
  private CompletableFuture<?> replacement = CompletableFuture.completedFuture(null);

  private volatile StoreCandidate candidate;
  private volatile RaftCtrlStore owner;
  private volatile boolean importRequested;
  private volatile StoreWrite pendingImport;

  private ReplicatedStore(StoreSettings settings, EventLoop loop) {
    this.settings = settings;
    this.loop = loop;
    this.network = new PeerNetwork(loop, new Local());
    this.log = new InstanceLog(settings.host());
  }

  /**
   * The future completes when the instance listens. The loop must not be one that waits for the
   * store, and the network must speak {@link PeerMessageCodec}. The caller closes both after the
   * store.
   */
  public static CompletableFuture<ReplicatedStore> start(
      EventLoop loop, Network network, StoreSettings settings) {
    ReplicatedStore store = new ReplicatedStore(settings, loop);
    store.attempt(store::openDirectory);
    return CompletableFuture.supplyAsync(
        () -> {
          store.network.start(network, settings);
          store.supervisor.start();
          return store;
        },
        loop::execute);
  }

  /** Whether an instance has run in the directory and has joined a store that holds the state. */
  public static boolean holdsState(Path directory) throws IOException {
    return MemberDirectory.groupIn(directory).filter(group -> !group.awaitsImport()).isPresent();
  }

  /** Whether the cluster's state is known to be in this store, and not in a database. */
  public boolean inUse() {
    return membership().statuses().values().stream()
        .flatMap(status -> status.group().stream())
        .anyMatch(group -> !group.awaitsImport());
  }

  /** Waits until this instance owns the store and holds its lease. One thread may call. */
  public CtrlStore acquire(StoreCandidate applicant) throws InterruptedException {
    candidate = applicant;
    while (true) {
      RaftMember running = member;
      long term = running == null ? PeerMessage.NO_TERM : running.term();
      if (running != null && running.leads(term) && hasState(running) && !wasOwned(running)) {
        RaftCtrlStore store = new RaftCtrlStore(running, term, network);
        owner = store;
        if (awaitLease(store)) {
          return store;
        }
      }
      applicant.ownerSeen(leaderAddress());
      TimeUnit.MILLISECONDS.sleep(TICK_MILLIS / 2);
    }
  }

  private boolean awaitLease(RaftCtrlStore store) throws InterruptedException {
    boolean held = false;
    try {
      while (!held && !store.ended()) {
        network.probeNow();
        TimeUnit.MILLISECONDS.sleep(LEASE_POLL_MILLIS);
        held = store.current();
      }
      return held;
    } finally {
      if (!held) {
        store.close();
      }
    }
  }

  private boolean wasOwned(RaftMember running) {
    RaftCtrlStore last = owner;
    return last != null && last.isFor(running);
  }

  private static boolean hasState(RaftMember running) {
    return !running.group().awaitsImport() || running.stateMachine().written();
  }

  private String leaderAddress() {
    return network.statuses().entrySet().stream()
        .filter(peer -> peer.getValue().role() == PeerStatus.Role.LEADER)
        .map(peer -> settings.instances().get(peer.getKey()).host())
        .findFirst()
        .orElse("");
  }

  public List<StoreView.Instance> instances() {
    return membership().describe();
  }

  /** Makes the host's running instance a member. Only the owner can do this. */
  public void add(String host) {
    reconfigure(membership -> membership.with(host));
  }

  public void remove(String host) {
    reconfigure(membership -> membership.without(host));
  }

  private void reconfigure(Function<StoreMembership, List<String>> change) {
    RaftMember running = member;
    RaftCtrlStore store = owner;
    if (running == null || store == null || !store.current()) {
      throw new RefusedException(CtrlStatus.ERROR, "this instance does not own the store; retry");
    }
    StoreMembership now = membership();
    List<String> members = change.apply(now);
    try {
      RaftMember.await(running.reconfigure(now.members(), members));
      LOG.info("the members of the built-in store are now {}", members);
    } catch (IOException e) {
      throw new RefusedException(
          CtrlStatus.ERROR,
          "the change was not confirmed (%s); check `polarj ctl store` and retry"
              .formatted(e.getMessage()));
    }
  }

  /**
   * Creates a store that serves nothing until it has received {@link #offerImport}, and waits until
   * all instances replicate it. May be repeated.
   */
  public void prepareImport() throws InterruptedException {
    long startNanos = loop.clock().nanoTime();
    importRequested = true;
    try {
      for (List<StoreView.Instance> all = instances(); !readyForImport(all); all = instances()) {
        boolean allRespond = membership().statuses().size() == settings.instances().size();
        Duration timeout = allRespond ? CREATION_TIMEOUT : ABSENT_INSTANCE_TIMEOUT;
        if (loop.clock().nanoTime() - startNanos > timeout.toNanos()) {
          throw new RefusedException(
              CtrlStatus.NOT_ENOUGH_NODES,
              "the migration needs every PolarCtrl host, running this release: "
                  + all.stream().map(InstanceLog::describe).collect(Collectors.joining("; ")));
        }
        TimeUnit.MILLISECONDS.sleep(TICK_MILLIS);
      }
    } finally {
      importRequested = false;
    }
  }

  private static boolean readyForImport(List<StoreView.Instance> all) {
    return all.stream().filter(StoreView.Instance::member).allMatch(StoreView.Instance::replicating)
        && all.stream().anyMatch(instance -> instance.state() == StoreView.State.LEADER);
  }

  /** Throws {@code StoreException} if the state is too large to be imported. */
  public static void checkImport(CtrlStore source) {
    StoreStateMachine.entry(PeerMessage.NO_TERM, true, StoreWrite.copyOf(source));
  }

  /**
   * Provides the final state of the external database. Every instance may offer it, and the first
   * that leads a prepared store commits it.
   */
  public void offerImport(CtrlStore source) {
    pendingImport = StoreWrite.copyOf(source);
  }

  private void supervise() {
    try {
      for (long pause = 0; !closed.await(pause, TimeUnit.MILLISECONDS); ) {
        pause = attempt(this::step) ? TICK_MILLIS : RESTART_MILLIS;
        log.report(membership(), inUse() || !settings.externalDatabase());
      }
      RaftMember running = member;
      if (running != null && running.leads(running.term())) {
        transferLeadership(running);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      stopMember();
    }
  }

  private interface Step {
    void run() throws IOException;
  }

  private boolean attempt(Step step) {
    try {
      step.run();
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.debug("the built-in store failed", e);
      failure =
          ("cannot use %s: %s. Correct the cause, or remove the directory to have it rebuilt from"
                  + " the other instances")
              .formatted(
                  settings.directory(), e.getClass() == IOException.class ? e.getMessage() : e);
      stopMember();
      return false;
    }
  }

  private void step() throws IOException {
    if (member != null && !directory.exists()) {
      throw new IOException("it has disappeared");
    }
    if (member == null) {
      startMember();
    } else if (!member.running() && member.failure().isEmpty() && !member.inConfiguration()) {
      stopMember(); // Ratis stops a removed member. After a restart, it can be added again.
    } else if (!member.running()) {
      throw new IOException(member.failure().orElse("its Raft server has stopped"));
    } else if (directory.group().orElseThrow().awaitsImport() && hasState(member)) {
      directory = directory.join(member.group().imported());
    } else if (member.leads(member.term())) {
      lead(member);
    }
  }

  private void openDirectory() throws IOException {
    directory = MemberDirectory.open(settings.directory(), settings.host());
    if (directory.group().isEmpty()) {
      failure = "";
    }
  }

  private void startMember() throws IOException {
    if (directory == null || !failure.isEmpty() || !directory.exists()) {
      openDirectory();
    }
    StoreMembership now = membership();
    Optional<StoreGroup> group = directory.group().or(now::groupToJoin);
    boolean forImport = importRequested;
    if (group.isEmpty() && (forImport ? now.allBlank() : now.mustCreate())) {
      LOG.info("creating the built-in store on {}", now.statuses().keySet());
      group = Optional.of(now.newGroup(forImport));
    }
    if (group.isPresent()) {
      member =
          RaftMember.start(
              directory, group.get(), settings.snapshotInterval(), loop.clock(), network);
      if (directory.group().isEmpty()) {
        directory = directory.join(group.get());
      }
      member.connect();
      failure = "";
    }
  }

  private void lead(RaftMember leader) {
    StoreMembership now = membership();
    RaftCtrlStore store = wasOwned(leader) ? owner : null;
    boolean betterSuccessor =
        !eligible(leader) && now.successor().filter(PeerStatus::eligible).isPresent();
    if (store != null && !store.closed()) {
      if (betterSuccessor) {
        store.resign();
      } else if (store.current() && replacement.isDone()) {
        now.hostToReplace().ifPresent(host -> replace(leader, now, host));
      }
    } else if (store != null || betterSuccessor) {
      // A term has one owner, so another ownership needs an election.
      if (!transferLeadership(leader)) {
        stopMember();
      }
    } else if (!hasState(leader) && pendingImport != null) {
      commitImport(leader);
    }
  }

  private void replace(RaftMember leader, StoreMembership now, String host) {
    LOG.warn("{} has lost its copy of the built-in store, and receives a new one", host);
    replacement =
        leader
            .reconfigure(now.members(), now.with(host))
            .exceptionallyCompose(failed -> {
              LOG.warn(
                  "replacing the member on {} failed and will be retried: {}",
                  host,
                  failed.toString());
              return new CompletableFuture<RaftClientReply>()
                  .completeOnTimeout(null, RESTART_MILLIS, TimeUnit.MILLISECONDS);
            });
  }

  private void commitImport(RaftMember leader) {
    try {
      if (leader.write(StoreStateMachine.entry(leader.term(), true, pendingImport)).isEmpty()) {
        LOG.info("the built-in store has imported the state of the external database");
      }
    } catch (IOException e) {
      LOG.warn("importing the external database failed and will be retried: {}", e.getMessage());
    }
  }

  private boolean transferLeadership(RaftMember leader) {
    Optional<String> successor = membership().successor().map(PeerStatus::member);
    try {
      if (successor.isPresent()) {
        leader.transferLeadership(successor.get());
      }
      return successor.isPresent();
    } catch (IOException e) {
      LOG.info("the leadership was not transferred to {}: {}", successor.get(), e.getMessage());
      return !leader.leads(leader.term());
    }
  }

  private void stopMember() {
    RaftMember running = member;
    member = null;
    if (running != null) {
      running.close();
    }
  }

  private boolean eligible(RaftMember running) {
    StoreCandidate applicant = candidate;
    return applicant != null
        && !applicant.isolated()
        && (hasState(running) || pendingImport != null);
  }

  private PeerStatus status() {
    Optional<MemberDirectory> own = Optional.ofNullable(directory);
    Optional<RaftMember> running =
        Optional.ofNullable(member).filter(it -> it.running() && closed.getCount() > 0);
    return new PeerStatus(
        own.map(MemberDirectory::member).orElse(""),
        own.flatMap(MemberDirectory::group),
        running
            .map(it -> it.leads(it.term()) ? PeerStatus.Role.LEADER : PeerStatus.Role.FOLLOWER)
            .orElse(PeerStatus.Role.STOPPED),
        settings.externalDatabase(),
        running.filter(this::eligible).isPresent(),
        running.map(RaftMember::appliedIndex).orElse(-1L),
        failure);
  }

  private StoreMembership membership() {
    Map<String, PeerStatus> statuses = network.statuses();
    statuses.put(settings.host(), status());
    RaftMember running = member;
    return new StoreMembership(
        settings.host(),
        settings.instances().keySet(),
        statuses,
        running == null ? List.of() : running.members(),
        running != null && running.reconfiguring());
  }

  /** Transfers the leadership and stops. The acquired store must have been closed. */
  @Override
  public void close() {
    closed.countDown();
    try {
      if (!supervisor.join(CLOSE_TIMEOUT)) {
        LOG.warn("the built-in store did not stop; check the disk of {}", settings.directory());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    network.close();
  }

  private final class Local implements PeerNetwork.Local {
    @Override
    public PeerStatus status() {
      return ReplicatedStore.this.status();
    }

    @Override
    public Optional<RaftMember> member() {
      return Optional.ofNullable(member).filter(RaftMember::running);
    }

    @Override
    public long ownedTerm() {
      RaftCtrlStore store = owner;
      return store == null || store.ended() ? PeerMessage.NO_TERM : store.term();
    }
  }
}
