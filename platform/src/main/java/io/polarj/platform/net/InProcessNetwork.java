package io.polarj.platform.net;

import io.polarj.platform.loop.EventLoop;

/**
 * A network between nodes in one JVM, which passes the message object itself to the receiver's
 * loop. A message to an address without a listener is dropped. Thread-safe.
 */
public final class InProcessNetwork implements Network {
  private final InProcessHub hub;
  private final EventLoop loop;
  private volatile boolean closed;

  public InProcessNetwork(InProcessHub hub, EventLoop loop) {
    this.hub = hub;
    this.loop = loop;
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    hub.add(address, new InProcessHub.Listener(this, loop, handler));
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    return new CallerLink(peer, answers);
  }

  @Override
  public void close() {
    closed = true;
    hub.remove(this);
  }

  /** The connecting side's end. */
  private final class CallerLink implements Link {
    private final Address peer;
    private final MessageHandler answers;
    private final Address name = hub.nameOfNewLink();
    private volatile AnswerLink back;
    private volatile boolean linkClosed;

    CallerLink(Address peer, MessageHandler answers) {
      this.peer = peer;
      this.answers = answers;
    }

    @Override
    public boolean inProcess() {
      return true;
    }

    @Override
    public Address remote() {
      return peer;
    }

    @Override
    public void send(Message message) {
      AnswerLink link = closed || linkClosed ? null : link();
      if (link != null) {
        link.listener.loop().execute(() -> link.deliver(message));
      }
    }

    /** The link to the address's current listener, or null. */
    private AnswerLink link() {
      AnswerLink link = back;
      if (link == null || link.listener.owner().closed) {
        InProcessHub.Listener listener = hub.find(peer);
        link = listener == null ? null : new AnswerLink(this, listener);
        back = link;
      }
      return link;
    }

    @Override
    public void close() {
      linkClosed = true;
    }

    EventLoop loop() {
      return loop;
    }

    private void answered(Message message) {
      if (!closed && !linkClosed) {
        answers.onMessage(this, message);
      }
    }
  }

  /** The listening side's end, which stays bound to the listener that it was created for. */
  private static final class AnswerLink implements Link {
    private final CallerLink caller;
    private final InProcessHub.Listener listener;

    AnswerLink(CallerLink caller, InProcessHub.Listener listener) {
      this.caller = caller;
      this.listener = listener;
    }

    @Override
    public Address remote() {
      return caller.name;
    }

    @Override
    public void send(Message message) {
      if (!listener.owner().closed) {
        caller.loop().execute(() -> caller.answered(message));
      }
    }

    private void deliver(Message message) {
      if (!listener.owner().closed) {
        listener.handler().onMessage(this, message);
      }
    }
  }
}
