package io.polarj.platform.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class HostNamesTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String UNKNOWN = "";

  private final AtomicInteger lookups = new AtomicInteger();
  private final HostNames names = new HostNames(this::addressOf);
  private volatile CompletableFuture<String> answer = new CompletableFuture<>();

  private InetAddress addressOf(String name) throws UnknownHostException {
    lookups.incrementAndGet();
    String address = answer.join();
    if (address.equals(UNKNOWN)) {
      throw new UnknownHostException(name);
    }
    return InetAddress.ofLiteral(address);
  }

  private CompletableFuture<InetSocketAddress> resolve(String host) {
    CompletableFuture<InetSocketAddress> result = new CompletableFuture<>();
    names.resolve(new Address(host, 7), Runnable::run, result::complete);
    return result;
  }

  private void publish(String address) {
    answer = CompletableFuture.completedFuture(address);
    await()
        .atMost(LIMIT)
        .until(() -> resolve("db1").get().equals(new InetSocketAddress(address, 7)));
  }

  @Test
  void anIpAddressNeedsNoLookup() {
    assertThat(resolve("127.0.0.2")).isCompletedWithValue(new InetSocketAddress("127.0.0.2", 7));
    assertThat(resolve("::1")).isCompleted();
    assertThat(lookups).hasValue(0);
  }

  @Test
  void aNameAppearsLateAndThenMoves() {
    CompletableFuture<InetSocketAddress> early = resolve("db1");
    answer.complete(UNKNOWN);
    assertThat(early).succeedsWithin(LIMIT).matches(InetSocketAddress::isUnresolved);
    publish("127.0.0.2");
    publish("127.0.0.3");
  }

  @Test
  void aNameKeepsItsAddressWhileDnsHangsOrFails() {
    publish("127.0.0.2");
    InetSocketAddress last = new InetSocketAddress("127.0.0.2", 7);
    answer = new CompletableFuture<>();
    lookups.set(0);
    for (int i = 0; i < 3; i++) {
      assertThat(resolve("db1")).succeedsWithin(LIMIT).isEqualTo(last);
    }
    assertThat(lookups).hasValueLessThanOrEqualTo(1);
    answer.complete(UNKNOWN);
    assertThat(resolve("db1")).succeedsWithin(LIMIT).isEqualTo(last);
  }
}
