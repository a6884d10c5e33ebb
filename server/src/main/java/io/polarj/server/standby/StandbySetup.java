package io.polarj.server.standby;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.replay.StandbyMarker;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.Address;
import io.polarj.replication.shipping.DatabasePosition;
import io.polarj.replication.shipping.ShippingSettings;
import io.polarj.replication.standby.NoReaders;
import io.polarj.replication.standby.StandbyNode;
import io.polarj.replication.standby.StandbyReaders;
import io.polarj.replication.standby.StandbyRoles;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.FailoverKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import io.polarj.server.role.VolumeAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The work of {@code polarj up --standby-of}. It runs after storage and before the database nodes
 * have started, so its progress and errors reach the terminal in both process models.
 *
 * @param reseed whether an existing database is replaced
 * @param progress receives a line about the base copy every second
 */
public record StandbySetup(Address source, boolean reseed, Consumer<String> progress) {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(30);

  /** A cluster's shipping settings. Held redo never takes more than a quarter of its volume. */
  public static ShippingSettings shipping(
      ClusterIdentity cluster, Settings settings, Address sqlAddress, VolumeAccess access) {
    return new ShippingSettings(
        cluster.clusterId(),
        sqlAddress,
        settings.get(FailoverKeys.STANDBY_SYNC),
        Math.min(settings.get(FailoverKeys.STANDBY_REDO_MAX), access.volume().sizeBytes() / 4));
  }

  /** Fails if the source is unreachable or refuses the credentials. */
  public void checkSource(Settings settings) {
    try (SiteClient client = SiteClient.remote(source, settings)) {
      client.inquire(DatabasePosition.NONE);
    } catch (IOException e) {
      throw failure(e.getMessage(), e);
    }
  }

  /** Makes the cluster's volume a consistent standby of the source. */
  public void prepare(
      ClusterIdentity cluster, Settings settings, Networks networks, Address sqlAddress) {
    try (VolumeAccess access =
        VolumeAccess.readWrite("standby-setup", cluster, networks, null, settings, () -> {})) {
      DatabaseStorage storage = access.storage(settings);
      FileSystem volume = storage.volume();
      if (reseed) {
        checkSource(settings);
        StandbyRoles.reseed(volume, source);
      } else {
        adopt(storage, settings);
      }
      if (!StandbyMarker.read(volume).orElseThrow().consistent()) {
        copy(storage, settings, shipping(cluster, settings, sqlAddress, access));
      }
    } catch (IOException | EngineException e) {
      throw failure(e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure("interrupted", e);
    }
  }

  /** A standby of this source starts without it. Any other database must be part of its history. */
  private void adopt(DatabaseStorage storage, Settings settings) throws IOException {
    FileSystem volume = storage.volume();
    Optional<StandbyMarker> marker = StandbyMarker.read(volume);
    if (marker.isPresent()
        && marker.get().consistent()
        && marker.get().source().equals(source.toString())) {
      return;
    }
    DatabasePosition position = StandbyRoles.position(storage);
    boolean empty = position.equals(DatabasePosition.NONE);
    try (SiteClient client = SiteClient.remote(source, settings)) {
      if (!client.inquire(position).writable() && marker.isEmpty() && !empty) {
        throw new IOException("this cluster is a primary and the source is a standby");
      }
    } catch (IOException e) {
      throw empty
          ? e
          : new IOException(
              e.getMessage()
                  + ". The database in this directory is unchanged: omit --standby-of to start it, or add --reseed to replace it with a copy of the source",
              e);
    }
    StandbyRoles.follow(volume, source);
  }

  private void copy(DatabaseStorage storage, Settings settings, ShippingSettings shipping)
      throws IOException, InterruptedException {
    CompletableFuture<Void> consistent = new CompletableFuture<>();
    StandbyReaders none = new NoReaders(() -> consistent.complete(null));
    progress.accept("base copy from " + source);
    try (SiteClient client = SiteClient.remote(source, settings)) {
      UnprotectedInstances.askSource(client).ifPresent(progress);
    }
    try (StandbyNode node =
        new StandbyNode(
            storage,
            address -> SiteClient.forRedo(address, settings),
            shipping,
            settings.get(DatabaseKeys.REDO_AGE_MAX),
            none)) {
      // One more fetch could make the source's commits wait while the database nodes start.
      var _ = consistent.thenRun(node::halt);
      String shown = "";
      while (!node.await(_ -> consistent.isDone(), PROGRESS_INTERVAL)) {
        SiteState state = SiteState.ofStandby(node, false);
        if (state.failed() || (!node.healthy() && !consistent.isDone())) {
          throw new IOException("the base copy failed: " + state.error());
        }
        if (!state.describe().equals(shown)) {
          shown = state.describe();
          progress.accept(shown);
        }
      }
      progress.accept(
          "base copy: %d MiB (100%%), consistent at LSN %d"
              .formatted(node.status().totalBytes() >> 20, node.position().lsn()));
    }
  }

  /** Gives the started standby some time to catch up, and returns its state for display. */
  public String awaitStreaming(Path data) {
    String state;
    try (SiteClient client = SiteClient.local(data)) {
      state =
          client.await(now -> now.caughtUp() || !now.error().isEmpty(), CATCH_UP_LIMIT).describe();
    } catch (IOException e) {
      state = "not caught up yet: " + e.getMessage();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      state = "not caught up yet";
    }
    return "read-only standby of " + source + ": " + state;
  }

  private StartException failure(String reason, Exception cause) {
    return new StartException("cannot become a standby of " + source + ": " + reason, cause);
  }
}
