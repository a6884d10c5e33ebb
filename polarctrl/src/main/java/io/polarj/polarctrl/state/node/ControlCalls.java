package io.polarj.polarctrl.state.node;

import io.polarj.platform.net.Address;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests to ChunkServers that are retried until they succeed. A request goes to one node, or to
 * the members of a group in turn until the leader accepts it. Nothing is sent while no member is
 * known.
 *
 * <p>The number in flight is limited. A refused or unanswered request yields its slot before it is
 * retried, so a full or dead ChunkServer cannot delay the requests for other volumes.
 */
public final class ControlCalls {
  private static final Logger LOG = LoggerFactory.getLogger(ControlCalls.class);

  /** The backoff stops growing after this many refusals. */
  private static final int MAX_BACKOFF_STEPS = 16;

  /** A node that misses more requests in a row is reported as not responding. */
  private static final int MAX_UNANSWERED = 10;

  /** More calls than this poll for their leaders less often, so as not to delay the elections. */
  private static final int ELECTION_POLLS = 256;

  private enum State {
    /** Queued for a slot. */
    WAITING,
    /** Sent, and not answered yet. */
    IN_FLIGHT,
    /** Backing off after a refusal. */
    REFUSED
  }

  /** One request; ends when it has succeeded, or by {@link #cancel}. */
  public static final class Call {
    private final ChunkId chunk;
    private final Supplier<List<Integer>> members;
    private final ArrayList<Integer> nodes;
    private final LongFunction<StorageMessage> message;
    private final Consumer<ControlReply> done;
    private long id;
    private int at;
    private long dueNanos;
    private int refusals;
    private String refusal = "";
    private int unanswered;
    private boolean background;
    private State state = State.WAITING;
    private boolean ended;

    /** {@code members} is empty while no ChunkServer has reported the chunk. */
    public Call(
        ChunkId chunk,
        Supplier<List<Integer>> members,
        int first,
        LongFunction<StorageMessage> message,
        Consumer<ControlReply> done) {
      this.chunk = chunk;
      this.members = members;
      this.nodes = new ArrayList<>(members.get());
      this.at = Math.max(0, nodes.indexOf(first));
      this.message = message;
      this.done = done;
    }

    /** The current recipient, or 0 if there is none. */
    public int node() {
      return nodes.isEmpty() ? 0 : nodes.get(at);
    }

    private void advance() {
      if (nodes.isEmpty()) {
        nodes.addAll(members.get());
      } else {
        at = (at + 1) % nodes.size();
      }
    }

    public ChunkId chunk() {
      return chunk;
    }

    /** The reason why it has not succeeded, or empty if it is merely slow. */
    public String problem() {
      return unanswered > MAX_UNANSWERED ? "ChunkServer " + node() + " does not answer" : refusal;
    }

    public boolean ended() {
      return ended;
    }

    public void cancel() {
      ended = true;
    }
  }

  private final NodeTable nodes;
  private final BiConsumer<Address, StorageMessage> send;
  private final long retryNanos;
  private final int limit;
  private final ArrayDeque<Call> waiting = new ArrayDeque<>();
  private final ArrayDeque<Call> waitingInBackground = new ArrayDeque<>();
  private final TreeMap<Long, Call> open = new TreeMap<>();
  private int inFlight;
  private long nextId;

  /**
   * @param limit the maximum number in flight: of bulk requests in total, and of others for each
   *     known ChunkServer
   * @param firstId must exceed every request ID of earlier runs
   */
  public ControlCalls(
      NodeTable nodes,
      BiConsumer<Address, StorageMessage> send,
      long retryNanos,
      int limit,
      long firstId) {
    this.nodes = nodes;
    this.send = send;
    this.retryNanos = retryNanos;
    this.limit = limit;
    this.nextId = firstId;
  }

  /** Allocates an ID for a request that the caller sends and tracks itself. */
  public long newId() {
    return nextId++;
  }

  /** Sends a message that has no reply and is not retried. */
  public void sendOnce(int node, StorageMessage message) {
    send.accept(nodes.address(node), message);
  }

  public void start(Call call, long nowNanos) {
    call.id = nextId++;
    queue(call);
    fill(nowNanos);
  }

  /** Starts a bulk request, which is sent only when no other request is waiting. */
  public void startInBackground(Call call, long nowNanos) {
    call.background = true;
    start(call, nowNanos);
  }

  /** Retries the requests that timed out or were refused. */
  public void tick(long nowNanos) {
    for (Call call : new ArrayList<>(open.values())) {
      if (call.ended) {
        end(call);
      } else if (call.state != State.WAITING && nowNanos - call.dueNanos >= 0) {
        call.unanswered += call.state == State.IN_FLIGHT ? 1 : 0;
        call.advance();
        queue(call);
      }
    }
    fill(nowNanos);
  }

  public void replied(ControlReply reply, long nowNanos) {
    Call call = open.get(reply.requestId());
    if (call == null || call.ended || !call.chunk.equals(reply.chunk())) {
      return;
    }
    boolean done = reply.status() == Status.OK || reply.status() == Status.STALE_EPOCH;
    if (done) {
      end(call);
      call.done.accept(reply);
    } else if (call.state == State.IN_FLIGHT) { // Otherwise a retry is already scheduled.
      refused(call, reply, nowNanos);
    }
    fill(nowNanos);
  }

  private void refused(Call call, ControlReply reply, long nowNanos) {
    call.unanswered = 0;
    switch (reply.status()) {
      case NOT_LEADER -> {
        int hinted = call.nodes.indexOf(reply.leaderHint());
        if (hinted < 0 && call.nodes.size() > 1 && nodes.address(reply.leaderHint()) != null) {
          hinted = call.nodes.size();
          call.nodes.add(reply.leaderHint()); // It joined after the call was created.
        }
        boolean elsewhere = hinted >= 0 && hinted != call.at;
        if (elsewhere) {
          call.at = hinted;
          send(call, nowNanos);
        } else {
          backOff(call, nowNanos + retryNanos / 4 * (1 + open.size() / ELECTION_POLLS));
        }
      }
      case BUSY, IN_DOUBT -> backOff(call, nowNanos + retryNanos);
      default -> {
        call.refusal =
            "ChunkServer %d answers %s (%s)"
                .formatted(reply.node(), reply.status(), reply.message());
        if (call.refusals == 0) {
          LOG.warn("chunk {}: {}; retrying until it succeeds", call.chunk, call.refusal);
        }
        call.refusals = Math.min(call.refusals + 1, MAX_BACKOFF_STEPS);
        backOff(call, nowNanos + call.refusals * retryNanos);
      }
    }
  }

  private void queue(Call call) {
    enter(call, State.WAITING);
    (call.background ? waitingInBackground : waiting).add(call);
  }

  private void backOff(Call call, long dueNanos) {
    enter(call, State.REFUSED);
    call.dueNanos = dueNanos;
  }

  private void end(Call call) {
    enter(call, State.WAITING);
    call.ended = true;
    open.remove(call.id);
  }

  private void enter(Call call, State state) {
    inFlight += (state == State.IN_FLIGHT ? 1 : 0) - (call.state == State.IN_FLIGHT ? 1 : 0);
    call.state = state;
  }

  /** A server commits the fences that arrive together with one flush, so each gets a full batch. */
  private boolean hasSlot() {
    return waiting.isEmpty()
        ? !waitingInBackground.isEmpty() && inFlight < limit
        : inFlight < limit * Math.max(1, nodes.count());
  }

  private void fill(long nowNanos) {
    while (hasSlot()) {
      Call call = (waiting.isEmpty() ? waitingInBackground : waiting).poll();
      if (!call.ended) {
        send(call, nowNanos);
      }
    }
  }

  private void send(Call call, long nowNanos) {
    open.put(call.id, call);
    enter(call, State.IN_FLIGHT);
    call.dueNanos = nowNanos + retryNanos;
    Address address = nodes.address(call.node());
    if (address != null) {
      send.accept(address, call.message.apply(call.id));
    }
  }
}
