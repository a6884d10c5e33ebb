package io.polarj.backup.encryption;

import io.polarj.backup.repository.Envelope;
import io.polarj.backup.store.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The keys of a store, encrypted with a master key. Its {@link Envelope} tells damage from a wrong
 * key, and makes releases up to 0.3 ask for a newer version.
 *
 * @param data encrypts objects; a rotation replaces it
 * @param names conceals the hashes in names; it stays, so that backups keep sharing blocks
 * @param marker the content that the store's marker would have without encryption
 */
@NullMarked
record KeyObject(CipherKey master, CipherKey data, CipherKey names, byte[] marker) {
  static final String PREFIX = "keys/";

  private static final byte[] MAGIC = {'P', 'J', 'B', 3};

  static boolean hasMagic(byte[] object) {
    return Arrays.mismatch(object, MAGIC) == MAGIC.length;
  }

  /** Empty if the object is damaged. */
  static Optional<KeyObject> decode(byte[] object, MasterKeys masters, String location)
      throws IOException {
    Optional<byte[]> body = Envelope.body(ObjectStore.MARKER, object);
    Optional<String> id = body.filter(_ -> hasMagic(object)).flatMap(CipherKey::idOf);
    if (id.isEmpty()) {
      return Optional.empty();
    }
    CipherKey master = masters.require(id.get(), location);
    return master
        .decrypt(ObjectStore.MARKER, body.orElseThrow())
        .map(plain ->
            new KeyObject(
                master,
                new CipherKey(Arrays.copyOf(plain, CipherKey.BYTES)),
                new CipherKey(Arrays.copyOfRange(plain, CipherKey.BYTES, 2 * CipherKey.BYTES)),
                Arrays.copyOfRange(plain, 2 * CipherKey.BYTES, plain.length)));
  }

  /** Every copy is bound to the marker's name, so it can replace a damaged marker. */
  byte[] encode() {
    ByteBuffer plain = ByteBuffer.allocate(2 * CipherKey.BYTES + marker.length);
    plain.put(data.secretBytes()).put(names.secretBytes()).put(marker);
    return Envelope.wrap(
        ObjectStore.MARKER, MAGIC, master.encrypt(ObjectStore.MARKER, plain.array()));
  }

  /** The name of the copy that outlives the marker. */
  String copyName() {
    return PREFIX + data.id();
  }

  KeyObject withMaster(CipherKey other) {
    return new KeyObject(other, data, names, marker);
  }
}
