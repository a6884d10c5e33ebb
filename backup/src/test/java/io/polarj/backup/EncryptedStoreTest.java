package io.polarj.backup;

import static io.polarj.backup.store.ObjectStore.MARKER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.encryption.EncryptedStore;
import io.polarj.backup.encryption.Encryption;
import io.polarj.backup.encryption.StoreKeys;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.store.ObjectStore;
import io.polarj.backup.store.S3Settings;
import io.polarj.platform.disk.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each object in these tests has its own name as its content. */
@NullMarked
class EncryptedStoreTest {
  private static final String OLD = "0f".repeat(32);
  private static final String NEW = "a7".repeat(32);

  private Mounts mounts;
  private ObjectStore raw;

  @BeforeEach
  void mount(@TempDir(factory = Mounts.InMemory.class) Path root) throws IOException {
    mounts = new Mounts(root);
    raw = ObjectStore.open(mounts.cold, S3Settings.NONE, Duration.ZERO);
    mounts.useKeys(OLD);
  }

  @Test
  void theManualSufficesToDecryptAndNoSaltRepeats() throws Exception {
    ObjectStore store = write(open(), MARKER, "a");
    byte[] first = stored("a");
    assertThat(decrypt(dataKey(OLD), "a", first)).asString(UTF_8).isEqualTo("a");
    write(store, "a");
    assertThat(stored("a")).isNotEqualTo(first);
  }

  @Test
  void alteredTruncatedSwappedAndPlainObjectsAreDamaged() throws IOException {
    ObjectStore store = write(open(), MARKER, "a", "b");
    List<byte[]> invalid = damagedForms(stored("a"));
    invalid.add(stored("b"));
    new Repository(raw).write("a", stored("b"));
    invalid.add(stored("a"));
    for (byte[] object : invalid) {
      raw.put("a", object);
      assertThatThrownBy(() -> store.get("a")).isInstanceOf(DamagedObjectException.class);
    }
  }

  @Test
  void anObjectOfAnotherDatabaseIsRefusedEvenWithItsDataKey() throws IOException {
    write(open(), MARKER, "a");
    raw.delete(MARKER);
    open().put(MARKER, "another database".getBytes(UTF_8));
    assertThatThrownBy(() -> open().get("a")).isInstanceOf(DamagedObjectException.class);
  }

  @Test
  void aDamagedMarkerIsNotAWrongKeyAndHasASpare() throws IOException {
    write(open(), MARKER, "a");
    for (byte[] marker : damagedForms(stored(MARKER))) {
      raw.put(MARKER, marker);
      assertThatThrownBy(() -> open().get("a")).hasMessageContainingAll("damaged", "keys/");
    }
    raw.put(MARKER, stored(raw.list("keys/").getFirst()));
    assertReadable(open(), "a");
  }

  @Test
  void aWrongOrMissingKeyIsNotDamage() throws IOException {
    write(open(), MARKER, "a");
    mounts.useKeys(NEW);
    assertRefused("wrong key");
    assertThatThrownBy(() -> write(open(), MARKER)).hasMessageContaining("wrong key");
    mounts.encryption = new Encryption(mounts.encryption.keys(), List.of(mounts.cold));
    assertRefused("remove it from backup.plain.targets");
    mounts.encryption = Encryption.OFF;
    assertRefused("is encrypted; set backup.key.file");
    assertThatThrownBy(new Repository(raw)::requireExists)
        .as("as older releases open it")
        .hasMessageContaining("use a newer version");
  }

  @Test
  void aPlainStoreIsUsedOnlyIfItIsListed() throws IOException {
    write(raw, MARKER, "a");
    assertRefused("is not encrypted");
    assertThatThrownBy(() -> write(open(), "b")).hasMessageContaining("is not encrypted");
    mounts.encryption = new Encryption(mounts.encryption.keys(), List.of(mounts.cold));
    String lookalike = "PJE\1" + "x".repeat(60);
    assertReadable(write(open(), lookalike), "a", lookalike);
  }

  @Test
  void openStoresFollowARotationThatRewritesNoData() throws Exception {
    ObjectStore writer = write(open(), MARKER, "a");
    mounts.useKeys(OLD);
    ObjectStore reader = open();
    assertReadable(reader, "a");
    byte[] before = stored("a");
    byte[] formerDataKey = dataKey(OLD);
    String name = writer.concealHash(OLD);

    mounts.useKeys(NEW, OLD);
    keys().rotate();
    mounts.useKeys(NEW);
    write(writer, "b");
    assertReadable(reader, "a", "b");
    assertReadable(open(), "a", "b");
    assertThat(stored("a")).isEqualTo(before);
    assertThat(open().concealHash(OLD)).isEqualTo(name);
    assertThatThrownBy(() -> decrypt(formerDataKey, "b", stored("b")))
        .isInstanceOf(GeneralSecurityException.class);
    mounts.useKeys(OLD);
    assertRefused("wrong key");
  }

  @Test
  void aDamagedFormerDataKeyStopsRotationsUntilItIsDeleted() throws IOException {
    write(open(), MARKER, "a");
    String former = raw.list("keys/").getFirst();
    keys().rotate();
    write(open(), "b");
    raw.put(former, new byte[1]);
    mounts.useKeys(NEW, OLD);
    assertThatThrownBy(keys()::rotate).hasMessageContainingAll(former, "delete it");

    raw.delete(former);
    keys().rotate();
    mounts.useKeys(NEW);
    assertReadable(open(), "b");
    assertThatThrownBy(() -> open().get("a")).isInstanceOf(DamagedObjectException.class);
  }

  @Test
  void anOpenStoreOutlastsAnOutageOfTheKeySource() throws IOException {
    ObjectStore store = write(open(), MARKER, "a");
    Files.delete(mounts.root.resolve("key"));
    assertThatThrownBy(mounts.encryption.keys().orElseThrow()::ids).isInstanceOf(IOException.class);
    assertReadable(write(store, "b"), "a", "b");
  }

  @Test
  void aRotationMayStopAtAnyRequest() throws IOException {
    for (int request = 0; ; request++) {
      startOver();
      write(open(), MARKER, "a");
      keys().rotate();
      write(open(), "b");
      mounts.useKeys(NEW, OLD);
      before(
          request,
          () -> {
            throw new IOException("killed");
          });
      try {
        keys().rotate();
        assertThat(request).isGreaterThan(5);
        return;
      } catch (IOException e) {
        assertThat(e).hasMessage("killed");
      }
      assertReadable(write(open(), "c"), "a", "b", "c");
      mounts.useKeys(NEW);
      assertRefused("wrong key");
      mounts.useKeys(NEW, OLD);
      keys().rotate();
      mounts.useKeys(NEW);
      assertReadable(open(), "a", "b", "c");
    }
  }

  @Test
  void twoProcessesMayCreateAndRotateAtOnce() throws IOException {
    for (int request = 0; ; request++) {
      startOver();
      before(request, () -> write(open(), MARKER, "a"));
      createAndRotate("b", "c");
      if (raw.get("a").isEmpty()) {
        assertThat(request).isGreaterThan(10);
        return;
      }
      assertReadable(open(), "a", "b", "c");
      startOver();
      before(request, () -> createAndRotate("a", "b"));
      createAndRotate("c", "d");
      assertReadable(open(), "a", "b", "c", "d");
    }
  }

  @Test
  void aWriterAdoptsTheKeysOfAReplacedStore() throws IOException {
    ObjectStore writer = write(open(), MARKER, "a");
    startOver();
    write(open(), MARKER);
    write(writer, "b");
    assertReadable(open(), "b");
  }

  private void createAndRotate(String earlier, String later) throws IOException {
    ObjectStore store = write(open(), MARKER, earlier);
    keys().rotate();
    write(store, later);
  }

  private void startOver() throws IOException {
    Directories.delete(Path.of(mounts.cold));
    mounts.useKeys(OLD);
  }

  private void before(int request, Mounts.Fault fault) {
    AtomicInteger count = new AtomicInteger();
    mounts.fault =
        () -> {
          if (count.getAndIncrement() == request) {
            fault.beforeRequest();
          }
        };
  }

  private ObjectStore open() {
    return mounts.open(mounts.cold);
  }

  private StoreKeys keys() {
    return ((EncryptedStore) open()).keys();
  }

  private byte[] stored(String name) throws IOException {
    return raw.get(name).orElseThrow();
  }

  private static ObjectStore write(ObjectStore store, String... names) throws IOException {
    for (String name : names) {
      store.put(name, name.getBytes(UTF_8));
    }
    return store;
  }

  private static void assertReadable(ObjectStore store, String... names) throws IOException {
    for (String name : names) {
      assertThat(store.get(name).orElseThrow()).asString(UTF_8).isEqualTo(name);
    }
  }

  private void assertRefused(String message) {
    for (String name : List.of(MARKER, "a")) {
      assertThatThrownBy(() -> open().get(name))
          .isExactlyInstanceOf(IOException.class)
          .hasMessageContaining(message)
          .hasMessageNotContainingAny(OLD.substring(0, 16), NEW.substring(0, 16));
    }
  }

  private static List<byte[]> damagedForms(byte[] object) {
    List<byte[]> forms = new ArrayList<>(List.of(Arrays.copyOf(object, object.length + 1)));
    for (int i = 0; i < object.length; i++) {
      forms.add(Arrays.copyOf(object, i));
      forms.add(object.clone());
      forms.getLast()[i] ^= 1;
    }
    return forms;
  }

  private byte[] dataKey(String master) throws Exception {
    byte[] marker = stored(MARKER);
    byte[] body = Arrays.copyOfRange(marker, 36, marker.length);
    return Arrays.copyOf(decrypt(HexFormat.of().parseHex(master), MARKER, body), 32);
  }

  /** Follows docs/reference/BACKUP_TARGETS.md, and shares no code with the product. */
  private static byte[] decrypt(byte[] key, String name, byte[] object)
      throws GeneralSecurityException {
    Mac hkdf = Mac.getInstance("HmacSHA256");
    hkdf.init(new SecretKeySpec(key, "HmacSHA256"));
    hkdf.update(object, 0, 44);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(hkdf.doFinal(new byte[] {1}), "AES"),
        new GCMParameterSpec(128, new byte[12]));
    cipher.updateAAD(name.getBytes(UTF_8));
    return cipher.doFinal(object, 44, object.length - 44);
  }
}
