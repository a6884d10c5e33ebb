package io.polarj.server.role;

import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log node or a page server, with its directory. A worker thread follows the grant in PolarCtrl.
 *
 * <pre>
 * From    To      When
 * spare   member  a grant names its ID
 * member  spare   a later grant omits it; it erases its data and takes a new ID
 * any     member  a grant names its successor, for a base copy; it erases its data and takes that ID
 * any     failed  its storage fails; it starts again after a pause, empty if the log can do without
 * </pre>
 */
public final class LogMemberRole implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(LogMemberRole.class);
  private static final long POLL_MILLIS = 250;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int MAX_STATE_CHARS = 400;
  private static final long SPARE = -1;

  /**
   * The content of the file {@code member}. {@code epoch} is that of the first grant that named it.
   */
  private record Identity(long id, long epoch) {}

  private final LogMemberSpec spec;
  private final ClusterIdentity cluster;
  private final boolean ownsLoop;
  private final LogMemberData.Context context;
  private final LogMemberData data;
  private final CtrlLogDirectory directory;
  private final long incarnation = System.currentTimeMillis();
  private final ScheduledExecutorService worker;
  private Reporter reporter;
  private volatile Identity identity;
  private volatile String failure;
  private volatile long failedNanos;

  private LogMemberRole(
      Path dataDirectory,
      ClusterIdentity cluster,
      LogMemberSpec spec,
      Settings settings,
      Networks networks,
      ThreadLoop shared) {
    this.spec = spec;
    this.cluster = cluster;
    // A page server's checkpoints take long steps, which would delay the commits on a shared loop.
    boolean isLogNode = spec.kind() == LogMemberSpec.Kind.LOGNODE;
    ownsLoop = shared == null || !isLogNode;
    ThreadLoop loop = ownsLoop ? networks.startLoop(spec.name()) : shared;
    Network network = networks.forNode(loop);
    context =
        new LogMemberData.Context(
            spec.directory(dataDirectory, cluster),
            loop,
            network,
            settings,
            CtrlLogDirectory.settings(cluster, settings),
            this::fail);
    data =
        isLogNode
            ? new LogNodeData(context)
            : new PageServerData(context, () -> FileShare.ofPageServer(dataDirectory, cluster));
    directory = new CtrlLogDirectory(new PolarCtrlClient(loop, network, cluster.polarCtrl()), 0);
    worker =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name(spec.name() + "-grants").factory());
  }

  /** Does not wait for PolarCtrl. {@code shared} is a loop that it may use, or null. */
  public static LogMemberRole start(
      Path dataDirectory,
      ClusterIdentity cluster,
      LogMemberSpec spec,
      Settings settings,
      Networks networks,
      ThreadLoop shared) {
    LogMemberRole role =
        new LogMemberRole(dataDirectory, cluster, spec, settings, networks, shared);
    try {
      role.begin();
      return role;
    } catch (RuntimeException e) {
      try (role) {
        throw e;
      }
    }
  }

  private void begin() {
    context.network().listen(spec.address(cluster), data::onMessage);
    step(Optional.empty());
    reporter = new Reporter(context.loop(), directory.client(), cluster.clusterId(), this::report);
    PeriodicTask.start(worker, this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void poll() {
    try {
      step(directory.grant());
    } catch (IOException e) {
      LOG.debug("{} cannot read the grant, and continues with the last one", spec.name(), e);
    }
  }

  private void step(Optional<Grant> grant) {
    try {
      if (failure != null && !restart(grant)) {
        return;
      }
      if (identity == null) {
        identity = readIdentity();
      }
      long successorId = Member.successorId(identity.id);
      if (grant.isPresent() && names(grant.get(), successorId)) {
        LOG.info("{} erases its data, because a base copy replaces the database", spec.name());
        erase(successorId);
      }
      long id = identity.id;
      Optional<Grant> named = grant.filter(newest -> names(newest, id));
      if (named.isPresent() && identity.epoch == SPARE) {
        identity = store(new Identity(id, named.get().epoch()));
      } else if (named.isEmpty()
          && identity.epoch != SPARE
          && grant.isPresent()
          && grant.get().epoch() >= identity.epoch) {
        LOG.info("{} is no longer a member of the log, and becomes an empty spare", spec.name());
        erase(newId());
      }
      data.run(identity.id, named);
    } catch (IOException | RuntimeException e) {
      fail(e);
    }
  }

  private boolean names(Grant grant, long id) {
    return data.membersOf(grant).stream().anyMatch(member -> member.id() == id);
  }

  /** Returns false if it is too early. */
  private boolean restart(Optional<Grant> grant) throws IOException {
    if (System.nanoTime() - failedNanos < RETRY_NANOS) {
      return false;
    }
    data.stop();
    if (identity != null
        && grant.isPresent()
        && data.isDispensable(identity.id, grant.get(), directory)) {
      LOG.warn("{} erases its failed data and becomes a spare", spec.name());
      erase(newId());
    }
    failure = null;
    return true;
  }

  private Path identityFile() {
    return context.directory().resolve("member");
  }

  private Identity readIdentity() throws IOException {
    if (Files.notExists(identityFile())) {
      return create(newId());
    }
    String[] fields = Files.readString(identityFile()).strip().split(" ", -1);
    if (fields.length != 2) {
      throw new IOException(identityFile() + " is damaged; remove its directory");
    }
    return new Identity(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
  }

  private static long newId() {
    return new SecureRandom().nextLong(1L << 32, 1L << 62);
  }

  private void erase(long nextId) throws IOException {
    data.stop();
    identity = null;
    Files.deleteIfExists(identityFile());
    identity = create(nextId);
  }

  /** The identity is written last, so an interrupted creation starts again. */
  private Identity create(long id) throws IOException {
    Directories.delete(context.directory());
    PrivateFiles.createDirectories(context.directory());
    data.create(id);
    return store(new Identity(id, SPARE));
  }

  private Identity store(Identity next) throws IOException {
    PrivateFiles.write(identityFile(), next.id + " " + next.epoch + "\n");
    return next;
  }

  private void fail(Exception cause) {
    if (worker.isShutdown()) {
      LOG.debug("{} was interrupted while it stopped", spec.name(), cause);
      return;
    }
    String reason =
        cause instanceof FileSystemException
            ? cause.toString()
            : String.valueOf(cause.getMessage());
    LOG.error("{} has failed and will start again: {}", spec.name(), reason, cause);
    failedNanos = System.nanoTime();
    failure = reason.substring(0, Math.min(reason.length(), MAX_STATE_CHARS));
  }

  private List<ServiceInfo> report() {
    Identity known = identity;
    LogMemberData.Progress progress = context.onLoop(data::progress);
    Map<String, String> details = new TreeMap<>(progress.details());
    details.put(ServiceInfo.ZONE, spec.zone(cluster));
    details.put(ServiceInfo.MEMBER_ID, String.valueOf(known == null ? 0 : known.id));
    return List.of(
        new ServiceInfo(
            spec.name(),
            data.kind(),
            incarnation,
            spec.address(cluster),
            0,
            0,
            progress.storedLsn(),
            progress.appliedLsn(),
            0,
            state(known, progress),
            details));
  }

  private String state(Identity known, LogMemberData.Progress progress) {
    String failed = failure;
    if (failed != null) {
      return FAILED.stripLeading() + failed;
    }
    if (known != null && known.epoch == SPARE) {
      return ServiceInfo.SPARE;
    }
    return progress.state();
  }

  @Override
  public String describe() {
    String failed = failure;
    return "%-20s %s%s"
        .formatted(spec.name(), spec.address(cluster), failed == null ? "" : FAILED + failed);
  }

  @Override
  public void close() {
    if (reporter != null) {
      reporter.close();
    }
    worker.shutdownNow();
    worker.close();
    try (ThreadLoop _ = ownsLoop ? context.loop() : null;
        Network _ = context.network()) {
      data.stop();
    } catch (IOException e) {
      throw new StartException("stopping " + spec.name() + ": " + e.getMessage(), e);
    }
  }
}
