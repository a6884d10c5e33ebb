package io.polarj.platform.net.rdma;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;

/**
 * The verbs and connection manager operations that the transport needs from an RDMA library. {@link
 * #nextEvent} and {@link Device#awaitEvent} block and have a thread each. All other methods are
 * called on the transport's loop.
 */
interface Verbs {
  /** Creates an identifier for a connection or a listener. */
  Id newId() throws IOException;

  /** The next event of the connection manager, or null when none came in time. */
  Event nextEvent(int timeoutMillis) throws IOException;

  /** Call after all resources are closed and the last {@link #nextEvent} has returned. */
  void close() throws IOException;

  /** The events of the connection manager. */
  enum EventKind {
    ADDRESS_RESOLVED,
    ROUTE_RESOLVED,
    CONNECT_REQUEST,
    ESTABLISHED,
    DISCONNECTED,
    FAILED,
    OTHER
  }

  /**
   * {@code listener} is set only for a connect request. {@code name} is the library's event name.
   */
  record Event(EventKind kind, Id listener, Id id, String name) {}

  /** An end of a connection, or a listener. */
  interface Id {
    void bind(InetSocketAddress address) throws IOException;

    void listen(int backlog) throws IOException;

    InetSocketAddress local() throws IOException;

    /** Null while there is no peer. */
    InetSocketAddress remote() throws IOException;

    void resolveAddress(InetSocketAddress peer, int timeoutMillis) throws IOException;

    void resolveRoute(int timeoutMillis) throws IOException;

    /** The device of the resolved or requested connection, which is opened on first use. */
    Device device(int completions) throws IOException;

    /** Creates a queue pair for {@code depth} requests in each direction. */
    QueuePair createQueuePair(int depth) throws IOException;

    void connect() throws IOException;

    void accept() throws IOException;

    void disconnect() throws IOException;

    /** Also rejects a connect request that has not been accepted. */
    void destroy() throws IOException;
  }

  /** An opened device with one completion queue for all of its connections. */
  interface Device {
    /** Registers memory for local access by the device. Peers cannot address it. */
    Region register(MemorySegment memory) throws IOException;

    /** Passes completions to the sink, and returns their number. */
    int poll(Completions sink) throws IOException;

    /** Requests an event for the next completion. Earlier ones need another poll. */
    void arm() throws IOException;

    /** Whether an event came in time. */
    boolean awaitEvent(int timeoutMillis) throws IOException;

    void close() throws IOException;
  }

  /** Receives the completions of requests. */
  interface Completions {
    /** {@code failure} is null on success, and {@code bytes} is the received length. */
    void completed(long requestId, int bytes, String failure);
  }

  /** Memory registered with a device. */
  interface Region {
    int key();

    void deregister() throws IOException;
  }

  /** The two queues of a connection. Requests are prepared once and posted many times. */
  interface QueuePair {
    Request prepareSend(long requestId, long address, int key) throws IOException;

    Request prepareReceive(long requestId, long address, int length, int key) throws IOException;

    /** Cancels the posted requests, which no longer access memory afterwards. */
    void destroy() throws IOException;
  }

  /** A prepared request. */
  interface Request {
    /** {@code bytes} is for a send. */
    void post(int bytes) throws IOException;

    void free();
  }
}
