package io.polarj.server.node;

import io.polarj.backup.repository.KnownStore;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.instance.PrimaryEngine;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.replication.shipping.AttachedStandby;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.RedoHold;
import io.polarj.replication.shipping.ShippingMessage.Cause;
import io.polarj.replication.shipping.ShippingMessage.Inquire;
import io.polarj.replication.shipping.ShippingMessage.Refused;
import io.polarj.replication.standby.RedoSource;
import io.polarj.replication.standby.StandbyNode;
import io.polarj.replication.standby.StandbyRoles;
import io.polarj.server.config.Instance;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Reporter;
import io.polarj.server.standby.ColdReport;
import io.polarj.server.standby.RoleSwap;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.SiteState;
import io.polarj.server.standby.StandbyVerb;
import io.polarj.server.standby.StoresReport;
import io.polarj.server.standby.UnprotectedInstances;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.StandbyEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the {@link StandbyVerb}s that reach a cluster's writer. A role change is written to the
 * volume and takes effect in the next term, so it also completes if this node crashes.
 */
final class StandbyRequests implements StandbyEndpoint {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyRequests.class);
  private static final Duration PROMOTE_CATCH_UP = Duration.ofSeconds(5);
  private static final byte[] DONE = {};

  private interface RoleChange {
    void write(FileSystem volume) throws IOException, InterruptedException;
  }

  private interface ColdReporter {
    ColdReport report() throws IOException, InterruptedException;
  }

  private final WriterContext context;
  private final ColdReporter cold;
  private final Supplier<Optional<RedoSource>> source;
  private final Optional<StandbyNode> standby;
  private final Function<Boolean, SiteState> state;
  private final Consumer<FormatLevel> raiseLevel;
  private final StandbyLevels levels = new StandbyLevels();
  private final AtomicBoolean changing = new AtomicBoolean();

  private StandbyRequests(
      WriterContext context,
      Supplier<Optional<RedoSource>> source,
      Optional<StandbyNode> standby,
      Function<Boolean, SiteState> state,
      Consumer<FormatLevel> raiseLevel,
      ColdReporter cold) {
    this.cold = cold;
    this.raiseLevel = raiseLevel;
    this.context = context;
    this.source = source;
    this.standby = standby;
    this.state = state;
  }

  static StandbyRequests ofPrimary(WriterContext context, PrimaryEngine engine, RedoSource source) {
    return new StandbyRequests(
        context,
        () -> Optional.of(source),
        Optional.empty(),
        changing -> SiteState.ofPrimary(engine.redo().durableLsn(), changing),
        level -> {
          engine.raiseFormatLevel(level);
          context.access().allowFormats(engine.formatLevel());
        },
        () -> ColdReport.ofPrimary(engine));
  }

  static StandbyRequests ofStandby(WriterContext context, StandbyNode node) {
    return new StandbyRequests(
        context,
        node::downstream,
        Optional.of(node),
        changing -> SiteState.ofStandby(node, changing),
        _ -> {
          throw new StartException("a standby has the format level of its source; finalize there");
        },
        () -> ColdReport.ofStandby(node));
  }

  @Override
  public boolean hasStandbys() {
    return source.get().filter(shipper -> !shipper.standbys().isEmpty()).isPresent();
  }

  @Override
  public byte[] execute(String verb, List<String> arguments) {
    try {
      StandbyVerb request = StandbyVerb.of(verb, arguments.size());
      Instance instance = context.node().cluster().instance();
      if (request.needsDefaultInstance() && !instance.isDefault()) {
        throw new IOException(
            "this port leads to instance "
                + instance.name()
                + ", but only the default instance has standbys; protect it with backup.archive");
      }
      return switch (request) {
        case SHIP -> source().exchange(Base64.getDecoder().decode(arguments.getFirst()));
        case STATE -> state.apply(changing.get()).toBytes();
        case REMOVE -> remove(arguments.getFirst());
        case FOLLOW ->
            change(volume ->
                follow(volume, SiteClient.parseAddress(arguments.getFirst()), arguments.getLast()));
        case PROMOTE -> change(this::promote);
        case SWITCHOVER ->
            change(volume -> switchOver(volume, SiteClient.parseAddress(arguments.getFirst())));
        case RESEED -> change(this::reseed);
        case SUPPORTS -> {
          levels.announce(
              arguments.getFirst(), FormatLevel.ofPeer(Integer.parseInt(arguments.getLast())));
          finalizeOneHost();
          yield DONE;
        }
        case INSTANCES ->
            UnprotectedInstances.names(context.node().dataDirectory())
                .getBytes(StandardCharsets.UTF_8);
        case COLD -> cold.report().toBytes();
        case STORES -> StoresReport.of(context.stores(), context.access().fileSystem()).toBytes();
        case REMEMBER -> {
          context
              .stores()
              .put(
                  KnownStore.decode(
                      new MessageReader(Base64.getDecoder().decode(arguments.getFirst()))));
          yield DONE;
        }
        case FORGET -> {
          context.stores().remove(arguments.getFirst());
          yield DONE;
        }
        case FINALIZE -> finalizeUpgrade(Integer.parseInt(arguments.getFirst()));
      };
    } catch (MalformedMessageException e) {
      throw new SqlException(SqlError.UNKNOWN, "invalid shipping request: " + e.getMessage(), e);
    } catch (IOException | IllegalArgumentException | StartException e) {
      throw new SqlException(SqlError.UNKNOWN, e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EngineException.Interrupted();
    }
  }

  /** This cluster's standbys, for {@code polarj status}. */
  List<ServiceInfo> report() {
    return source.get().stream()
        .flatMap(shipper -> shipper.standbys().stream())
        .map(this::report)
        .toList();
  }

  private ServiceInfo report(AttachedStandby remote) {
    String text =
        "%s, %s, lag %d ms"
            .formatted(
                remote.state(), remote.mode().name().toLowerCase(Locale.ROOT), remote.lagMillis());
    long epoch = context.access().epoch();
    return new ServiceInfo(
        remote.name(),
        ServiceKind.STANDBY,
        epoch,
        remote.address(),
        0,
        context.access().volume().id(),
        remote.receivedLsn(),
        remote.receivedLsn(),
        epoch,
        text,
        Map.of(
            "lag_millis",
            String.valueOf(remote.lagMillis()),
            Reporter.MAX_FORMAT_LEVEL,
            String.valueOf(levels.of(remote).code())));
  }

  /** The highest format level that all of this cluster's standbys are known to read. */
  FormatLevel standbysLevel() {
    return source.get().map(shipper -> levels.common(shipper.standbys())).orElse(FormatLevel.V0_2);
  }

  /**
   * The roles of one host always run the same release, so only a standby can be older. The request
   * must return first, because a synchronous standby confirms the change on the same connection.
   */
  private void finalizeOneHost() {
    if (standby.isEmpty()
        && context.node().cluster().hosts().guaranteedLevel().atLeast(FormatLevel.NEWEST)
        && standbysLevel().atLeast(FormatLevel.NEWEST)) {
      var _ =
          CompletableFuture.runAsync(
                  () -> raiseLevel.accept(FormatLevel.NEWEST), Thread::startVirtualThread)
              .exceptionally(e -> {
                LOG.warn("the format level was not raised; run `polarj upgrade finalize`", e);
                return null;
              });
    }
  }

  /** Checks the standbys itself, because PolarCtrl may not have their reports yet. */
  private byte[] finalizeUpgrade(int code) throws IOException {
    FormatLevel level =
        FormatLevel.ofCode(code)
            .orElseThrow(() -> new IOException("the primary runs an older release"));
    for (AttachedStandby remote : source().standbys()) {
      if (!levels.of(remote).atLeast(level)) {
        throw new IOException(
            remote.name()
                + " is not known to read format level "
                + level
                + "; upgrade and start it, or remove it");
      }
    }
    raiseLevel.accept(level);
    LOG.info("the format level is {}", level);
    return DONE;
  }

  private byte[] remove(String name) throws IOException {
    if (!source().remove(name)) {
      throw new IOException(
          "this cluster has no standby '" + name + "'; `polarj status` lists its standbys");
    }
    return DONE;
  }

  private byte[] change(RoleChange change) throws IOException, InterruptedException {
    if (!changing.compareAndSet(false, true)) {
      throw new IOException("another role change is in progress");
    }
    boolean written = false;
    try {
      change.write(context.access().fileSystem());
      written = true;
    } finally {
      changing.set(written);
    }
    context.resign().run();
    return DONE;
  }

  private void follow(FileSystem volume, Address successor, String name) throws IOException {
    if (standby.isPresent()) {
      throw new IOException("this cluster is already a standby");
    }
    if (source().standbys().stream()
        .noneMatch(known -> known.name().equals(name) && known.streaming())) {
      throw new IOException(name + " is not a streaming standby of the source");
    }
    try (SiteClient client = client(successor)) {
      if (!RedoHold.name(client.inquire(DatabasePosition.NONE).sourceId()).equals(name)) {
        throw new IOException("a different cluster answers there");
      }
    } catch (IOException e) {
      throw new IOException(
          "the source stays primary because it cannot follow "
              + successor
              + " (see --address): "
              + e.getMessage(),
          e);
    }
    StandbyRoles.follow(volume, successor);
    LOG.info("this cluster becomes a standby of {}", successor);
  }

  private void promote(FileSystem volume) throws IOException, InterruptedException {
    standby().catchUpIfConnected(PROMOTE_CATCH_UP);
    StandbyRoles.promote(volume, false);
    LOG.info("this standby is promoted");
  }

  private void switchOver(FileSystem volume, Address ownAddress)
      throws IOException, InterruptedException {
    try (SiteClient client = client(standby().source())) {
      RoleSwap.demoteSource(standby(), client, context.node().cluster().clusterId(), ownAddress);
    }
    StandbyRoles.promote(volume, true);
    LOG.info("this standby has swapped roles with {}", standby().source());
  }

  /** Gives up the database only if the source is reachable and has the same one. */
  private void reseed(FileSystem volume) throws IOException {
    StandbyNode node = standby();
    try (SiteClient client = client(node.source())) {
      if (client.call(new Inquire(0, node.position())) instanceof Refused refused
          && refused.cause() != Cause.NEEDS_RESEED) {
        throw new IOException("the standby keeps its data: " + refused.reason());
      }
    }
    StandbyRoles.reseed(volume, node.source());
  }

  private SiteClient client(Address address) {
    return SiteClient.remote(address, context.node().settings());
  }

  private StandbyNode standby() throws IOException {
    return standby.orElseThrow(() -> new IOException("this cluster is a primary, not a standby"));
  }

  private RedoSource source() throws IOException {
    return source
        .get()
        .orElseThrow(
            () -> new IOException("this cluster is a standby whose base copy is not complete"));
  }

  /** Whether this term ends because the cluster becomes, or ceases to be, a standby. */
  boolean changesRole() {
    return changing.get();
  }
}
