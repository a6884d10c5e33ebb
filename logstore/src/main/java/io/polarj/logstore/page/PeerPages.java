package io.polarj.logstore.page;

import io.polarj.logstore.protocol.Links;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage;
import io.polarj.logstore.protocol.PageMessage.Copied;
import io.polarj.logstore.protocol.PageMessage.CopyPages;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Requests stored pages from the other page servers, one after another until a reply is usable. */
final class PeerPages implements AutoCloseable {
  private static final int TIMEOUT_TICKS = 10;

  private final class Request {
    final long epoch;
    final long firstPageId;
    final long lastPageId;
    final Predicate<Copied> usable;
    final Consumer<Optional<Copied>> done;
    int attemptsLeft = peers.size();
    int position;
    Timer timeout;

    Request(
        long epoch,
        long firstPageId,
        long lastPageId,
        Predicate<Copied> usable,
        Consumer<Optional<Copied>> done) {
      this.epoch = epoch;
      this.firstPageId = firstPageId;
      this.lastPageId = lastPageId;
      this.usable = usable;
      this.done = done;
    }
  }

  private final EventLoop loop;
  private final PageFormat format;
  private final long timeoutNanos;
  private final Links links;
  private final Map<Long, Request> requests = new TreeMap<>();
  private List<Member> peers = List.of();

  /** Selects the peer to ask. It moves on when that peer disappoints a request. */
  private int cursor;

  private long requestId;

  PeerPages(EventLoop loop, Network network, PageFormat format, long tickNanos) {
    this.loop = loop;
    this.format = format;
    this.timeoutNanos = TIMEOUT_TICKS * tickNanos;
    this.links = new Links(network, this::onReply);
  }

  void usePeers(List<Member> next) {
    peers = next;
    links.retain(peers);
  }

  /** Passes on a verified reply that the predicate accepts, or nothing if no peer gives one. */
  void copy(
      long epoch,
      long firstPageId,
      long lastPageId,
      Predicate<Copied> usable,
      Consumer<Optional<Copied>> done) {
    ask(new Request(epoch, firstPageId, lastPageId, usable, done), cursor);
  }

  private void ask(Request request, int position) {
    if (request.attemptsLeft-- == 0 || peers.isEmpty()) {
      request.done.accept(Optional.empty());
      return;
    }
    long id = ++requestId;
    cursor = position % peers.size();
    Member peer = peers.get(cursor);
    request.position = cursor;
    request.timeout = loop.schedule(timeoutNanos, () -> ask(requests.remove(id), position + 1));
    requests.put(id, request);
    links.send(
        peer, new CopyPages(peer.id(), id, request.epoch, request.firstPageId, request.lastPageId));
  }

  private void onReply(Message message) {
    if (!(message instanceof Copied reply) || !requests.containsKey(reply.requestId())) {
      return;
    }
    Request request = requests.remove(reply.requestId());
    request.timeout.cancel();
    if (isValid(reply, request) && request.usable.test(reply)) {
      request.done.accept(Optional.of(reply));
    } else {
      ask(request, request.position + 1);
    }
  }

  private boolean isValid(Copied reply, Request request) {
    return reply.storedLsn() != PageMessage.NO_LSN
        && reply.coveredPageId() >= request.firstPageId
        && reply.coveredPageId() <= request.lastPageId
        && reply.images().stream()
            .allMatch(image ->
                image.pageId() >= request.firstPageId
                    && image.pageId() <= reply.coveredPageId()
                    && format.isValid(image.page(), image.pageId()));
  }

  @Override
  public void close() {
    requests.values().forEach(request -> request.timeout.cancel());
    requests.clear();
    links.close();
  }
}
