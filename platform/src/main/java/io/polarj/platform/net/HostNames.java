package io.polarj.platform.net;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the names of a cluster's hosts for event loops, which must never wait for DNS. Every
 * connection asks again, because a host may return with another address. If DNS fails or is slow,
 * the name keeps its last address. Holds one entry and at most one thread per name. Thread-safe.
 */
@NullMarked
public final class HostNames {
  public static final HostNames SYSTEM = new HostNames(InetAddress::getByName);

  private static final Logger LOG = LoggerFactory.getLogger(HostNames.class);
  private static final Duration FIRST_LOOKUP_LIMIT = Duration.ofSeconds(10);
  private static final Duration REFRESH_LIMIT = Duration.ofMillis(100);

  /** A blocking name service. */
  interface Resolver {
    InetAddress addressOf(String name) throws UnknownHostException;
  }

  private final Resolver resolver;
  private final Executor threads =
      Executors.newCachedThreadPool(new DefaultThreadFactory("name-lookup", true));
  private final Map<String, InetAddress> known = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Void>> lookups = new ConcurrentHashMap<>();

  HostNames(Resolver resolver) {
    this.resolver = resolver;
  }

  /**
   * Makes the JVM cache answers for 1 s, instead of 30 s for an address and 10 s for a failure.
   * Takes effect only before the process's first lookup.
   */
  public static void shortenJvmCache() {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
  }

  /**
   * Passes the peer's socket address to {@code next}: at once for an IP address, and otherwise
   * later on the loop. It is unresolved if the name has never had an address.
   */
  public void resolve(Address peer, Executor loop, Consumer<InetSocketAddress> next) {
    String name = peer.host();
    if (NetUtil.isValidIpV4Address(name) || NetUtil.isValidIpV6Address(name)) {
      next.accept(new InetSocketAddress(name, peer.port()));
      return;
    }
    Duration limit = known.containsKey(name) ? REFRESH_LIMIT : FIRST_LOOKUP_LIMIT;
    var _ =
        lookups
            .compute(name, (_, last) -> last == null || last.isDone() ? startLookup(name) : last)
            .copy()
            .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete((_, _) -> loop.execute(() -> next.accept(lastAddress(peer))));
  }

  private CompletableFuture<Void> startLookup(String name) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            known.put(name, resolver.addressOf(name));
          } catch (UnknownHostException e) {
            LOG.debug("cannot resolve {}: {}", name, e.getMessage());
          }
        },
        threads);
  }

  private InetSocketAddress lastAddress(Address peer) {
    InetAddress address = known.get(peer.host());
    return address == null
        ? InetSocketAddress.createUnresolved(peer.host(), peer.port())
        : new InetSocketAddress(address, peer.port());
  }
}
