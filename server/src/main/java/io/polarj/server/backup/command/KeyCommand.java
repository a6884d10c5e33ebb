package io.polarj.server.backup.command;

import io.polarj.backup.encryption.EncryptedStore;
import io.polarj.backup.encryption.StoreKeys;
import io.polarj.backup.repository.Workers;
import io.polarj.backup.store.ObjectStore;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.command.DataOption;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code polarj key}. It needs no running cluster. */
@Command(
    name = "key",
    mixinStandardHelpOptions = true,
    description = "Check and rotate the key that encrypts backups, archived redo and cold data.")
@NullMarked
public final class KeyCommand {
  static final class Stores {
    @Parameters(
        paramLabel = "TARGET",
        description =
            "Backup targets or cold stores (default: backup.target, backup.archive and cold.target of every instance).")
    List<String> named = new ArrayList<>();

    List<String> locations(Path data) {
      Stream<String> targets =
          named.isEmpty()
              ? InstanceDirectory.databases(data).stream()
                  .map(Settings::read)
                  .flatMap(settings ->
                      Stream.concat(
                          BackupTargets.configuredLocations(settings).stream(),
                          BackupTargets.access(settings).coldTarget().stream()))
              : named.stream();
      return targets.map(ObjectStore::locationOf).distinct().toList();
    }
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description =
          "Show the IDs of this host's keys and of those that each store needs. Exits with 1 if a store cannot be opened.")
  void status(@Mixin DataOption data, @Mixin Stores stores) {
    Settings settings = Settings.read(data.path());
    printKeys(settings);
    forEach(stores.locations(data.path()), settings, _ -> {});
  }

  @Command(
      name = "rotate",
      mixinStandardHelpOptions = true,
      description =
          "Switch stores to the first key, without rewriting data. Every host and standby must already have that key.")
  void rotate(@Mixin DataOption data, @Mixin Stores stores) {
    Settings settings = Settings.read(data.path());
    List<String> locations = stores.locations(data.path());
    if (locations.isEmpty()) {
      throw new StartException("no store is configured; name the targets as arguments");
    }
    printKeys(settings);
    forEach(locations, settings, KeyCommand::switchToFirstKey);
    System.out.println("Other targets, and earlier copies of these, still need their former key.");
  }

  /** An operator who has added the new key below the old one must not discard the old one. */
  private static void switchToFirstKey(StoreKeys keys) throws IOException {
    Set<String> before = keys.masterIds();
    keys.rotate();
    if (keys.masterIds().equals(before)) {
      System.out.println("warning: this store keeps its key; a new key belongs in the first line:");
    }
  }

  private static void printKeys(Settings settings) {
    try {
      List<String> ids =
          settings
              .encryption()
              .keys()
              .orElseThrow(() ->
                  new StartException("no key is set; set backup.key.file or backup.key.command"))
              .ids();
      System.out.println("keys on this host: " + String.join(", ", ids));
    } catch (IOException e) {
      throw new StartException(e.getMessage(), e);
    }
  }

  /** A missing store is a failure: behind a lost mount, it may still need the former key. */
  private static void forEach(
      List<String> locations, Settings settings, Workers.Task<StoreKeys> action) {
    List<String> failures = new ArrayList<>();
    for (String location : locations) {
      try (ObjectStore store = BackupTargets.open(location, settings)) {
        if (store.get(ObjectStore.MARKER).isEmpty()) {
          failures.add(location + " is not mounted, or has not been used yet");
        } else if (store instanceof EncryptedStore encrypted) {
          action.run(encrypted.keys());
          System.out.println(
              location + " needs key " + String.join(" and ", encrypted.keys().masterIds()));
        } else {
          System.out.println(location + " is not encrypted");
        }
      } catch (IOException | StartException e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }
    if (!failures.isEmpty()) {
      throw new StartException(
          "keep all keys until the command succeeds for every store\n  "
              + String.join("\n  ", failures));
    }
  }
}
