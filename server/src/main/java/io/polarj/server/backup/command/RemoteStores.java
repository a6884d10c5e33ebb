package io.polarj.server.backup.command;

import io.polarj.backup.repository.KnownStore;
import io.polarj.backup.repository.KnownStores;
import io.polarj.platform.net.MessageWriter;
import io.polarj.server.config.StartException;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.StandbyVerb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A command's copy of the {@link KnownStores}. Changes go to the cluster's writer, which owns the
 * volume. Thread-safe.
 */
final class RemoteStores implements KnownStores {
  /** Decides whether the command continues after a change that the writer has not stored. */
  interface FailureHandler {
    void handle(IOException error) throws IOException;
  }

  private final Path data;
  private final FailureHandler onFailure;
  private final Map<String, KnownStore> stores = new ConcurrentSkipListMap<>();

  RemoteStores(Path data, List<KnownStore> current, FailureHandler onFailure) {
    this.data = data;
    this.onFailure = onFailure;
    current.forEach(store -> stores.put(store.location(), store));
  }

  @Override
  public List<KnownStore> all() {
    return List.copyOf(stores.values());
  }

  @Override
  public void put(KnownStore store) throws IOException {
    send(
        StandbyVerb.REMEMBER,
        Base64.getEncoder().encodeToString(store.encode(new MessageWriter()).toByteArray()));
    stores.put(store.location(), store);
  }

  @Override
  public void remove(String location) throws IOException {
    send(StandbyVerb.FORGET, location);
    stores.remove(location);
  }

  private void send(StandbyVerb verb, String argument) throws IOException {
    try (SiteClient writer = SiteClient.local(data)) {
      writer.send(verb, argument);
    } catch (IOException | StartException e) {
      onFailure.handle(
          new IOException(
              "the cluster's primary cannot update its list of stores: " + e.getMessage(), e));
    }
  }
}
