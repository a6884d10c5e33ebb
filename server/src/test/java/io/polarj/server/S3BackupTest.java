package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.store.ObjectStore;
import io.polarj.engine.lsm.cold.ColdObjects;
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bucket as the target of backups and as the cold store, against SeaweedFS. */
@Tag("system")
@Tag("nightly")
class S3BackupTest {
  private static final String BUCKET = "s3://" + SeaweedServer.BUCKET;
  @AutoClose private static SeaweedServer server;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    server = new SeaweedServer(directory);
  }

  @Test
  void aDestroyedClusterIsRestoredToJustBeforeADrop(@TempDir Path root) throws Exception {
    BackupClusterTest.restoreBeforeDrop(
        root,
        BUCKET + "/site/db",
        SeaweedServer.settings(server.port(), SeaweedServer.SECRET) + Tool.ENCRYPTED,
        "--no-direct");
    try (ObjectStore cold = store(BUCKET + "/site/db-cold", server.port(), SeaweedServer.SECRET)) {
      assertThat(cold.list(ColdObjects.PREFIX))
          .as("after the prunes, only the two indexes of the restored table")
          .hasSize(2);
    }
  }

  @Test
  void aListingContinuesPastThePageOfAThousandKeys() throws IOException {
    ObjectStore store = store(BUCKET, server.port(), SeaweedServer.SECRET);
    List<String> keys =
        IntStream.range(0, 1100).mapToObj(i -> "paged/" + i % 7 + "/" + i).sorted().toList();
    for (String key : keys) {
      store.put(key, new byte[1]);
    }
    store.put("paged-sibling", new byte[1]);
    store.delete(keys.getFirst());
    store.delete(keys.getFirst());
    assertThat(store.list("paged/")).isEqualTo(keys.subList(1, keys.size()));
  }

  @Test
  void anInterruptedTransferIsRetriedAndLeavesNoPartialObject() throws IOException {
    byte[] content = new byte[1 << 20];
    new Random(1).nextBytes(content);
    try (BreakingRelay relay = new BreakingRelay(server.port())) {
      ObjectStore store = store(BUCKET + "/broken/", relay.port(), SeaweedServer.SECRET);
      relay.breaksLeft.set(Integer.MAX_VALUE);
      try (ObjectStore impatient =
          BackupTargets.open(
              store.location(),
              settings(relay.port(), SeaweedServer.SECRET),
              Duration.ofSeconds(2))) {
        assertThatThrownBy(() -> impatient.put("a/b", content)).hasMessageContaining("broken/a/b");
      }
      assertThat(store.get("a/b")).isEmpty();
      relay.breaksLeft.set(2);
      store.put("a/b", content);
      assertThat(relay.breaksLeft.getAndSet(2)).isZero();
      assertThat(store.get("a/b").orElseThrow()).isEqualTo(content);
      assertThat(relay.breaksLeft).hasValue(0);
    }
  }

  @Test
  void aWrongKeyOrBucketIsNotTakenForAMissingObject() {
    assertThatThrownBy(() -> store(BUCKET, server.port(), "wrong").get("a"))
        .hasMessageContainingAll("403", "credentials");
    assertThatThrownBy(() -> store("s3://absent", server.port(), SeaweedServer.SECRET).list("a/"))
        .hasMessageContaining("create the bucket");
  }

  private static ObjectStore store(String target, int port, String secret) throws IOException {
    return BackupTargets.open(target, settings(port, secret));
  }

  private static Settings settings(int port, String secret) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(SeaweedServer.settings(port, secret)));
    return Settings.of(properties);
  }
}
