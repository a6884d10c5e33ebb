package io.polarj.backup.encryption;

import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Which stores are encrypted. The settings decide, never a store's contents: otherwise write access
 * to a bucket would suffice to turn its encryption off.
 *
 * @param plainLocations the stores that stay unencrypted although there are keys
 */
@NullMarked
public record Encryption(Optional<MasterKeys> keys, List<String> plainLocations) {
  public static final Encryption OFF = new Encryption(Optional.empty(), List.of());

  /** Below this level, a host or a standby may run a release that cannot decrypt. */
  public static final FormatLevel LEVEL = FormatLevel.V0_4;

  /** Accesses neither the store nor the keys. */
  public ObjectStore apply(ObjectStore store) {
    if (keys.isEmpty()) {
      return new PlainStore(
          store, "set backup.key.file or backup.key.command in the data directory's polarj.conf");
    }
    return plainLocations.contains(store.location())
        ? new PlainStore(store, "remove it from backup.plain.targets")
        : new EncryptedStore(store, keys.get());
  }

  /** Call it before a database of this level writes to the store. */
  public static void requireLevel(ObjectStore store, FormatLevel level) throws IOException {
    if (store.encrypts() && !level.atLeast(LEVEL)) {
      EngineException refusal =
          new EngineException.UpgradeRequired("encrypting " + store.location(), LEVEL);
      throw new IOException(refusal.getMessage(), refusal);
    }
  }
}
