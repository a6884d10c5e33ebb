package io.polarj.backup.store;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class DeadlineStoreTest {
  private final CompletableFuture<Void> mountResponds = new CompletableFuture<>();
  private final CompletableFuture<Void> listingEnded = new CompletableFuture<>();
  private final List<String> begun = new CopyOnWriteArrayList<>();
  private final ObjectStore store = new DeadlineStore(new HungStore(), Duration.ofMillis(100));

  private final class HungStore implements ObjectStore {
    @Override
    public void put(String key, byte[] content) {
      begun.add(key);
      mountResponds.join();
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
      throw new MissingTargetException(location());
    }

    @Override
    public void forEachKey(String prefix, Consumer<String> visitor) {
      mountResponds.join();
      try {
        visitor.accept("late");
      } finally {
        listingEnded.complete(null);
      }
    }

    @Override
    public void delete(String key) {
      begun.add(key);
    }

    @Override
    public String location() {
      return "/mnt/backup";
    }
  }

  @AfterEach
  void respond() {
    mountResponds.complete(null);
  }

  @Test
  void hungWriteFailsAndNoLaterRequestOvertakesIt() {
    assertThatThrownBy(() -> store.put("old", new byte[1]))
        .hasMessageContaining("/mnt/backup has not responded");
    assertThatThrownBy(() -> store.delete("refused")).hasMessageContaining("has not responded");
    respond();
    Awaitility.await()
        .atMost(1, MINUTES)
        .ignoreExceptions()
        .untilAsserted(() -> store.delete("new"));
    assertThat(begun).startsWith("old", "new").doesNotContain("refused");
  }

  @Test
  void abandonedListingVisitsNoMoreKeys() {
    List<String> keys = new ArrayList<>();
    assertThatThrownBy(() -> store.forEachKey("a/", keys::add))
        .hasMessageContaining("has not responded");
    respond();
    listingEnded.join();
    assertThat(keys).isEmpty();
  }

  @Test
  void errorsKeepTheirType() {
    ObjectStore patient = new DeadlineStore(new HungStore(), Duration.ofMinutes(1));
    assertThatThrownBy(() -> patient.get("a")).isInstanceOf(MissingTargetException.class);
  }
}
