package io.polarj.sql.protocol.loop;

import io.netty.channel.IoEvent;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A socket's registration with a {@link MovableLoop}. It moves between epoll instances without the
 * channel noticing, so pending reads, writes and TLS state are unaffected. Confined to the loop.
 */
@NullMarked
final class MovableRegistration implements IoRegistration {
  private static final Logger LOG = LoggerFactory.getLogger(MovableRegistration.class);

  /** An epoll instance. */
  interface Host {
    IoRegistration register(EpollIoHandle handle) throws Exception;

    /** Returns whether the channel handles an event now. Otherwise the next host reports it. */
    boolean admitsEvent();
  }

  private final EpollIoHandle channel;
  private final Consumer<MovableRegistration> onCancel;
  private IoOps interest = EpollIoOps.NONE;
  private @Nullable IoRegistration current;
  private boolean valid = true;

  MovableRegistration(EpollIoHandle channel, Consumer<MovableRegistration> onCancel) {
    this.channel = channel;
    this.onCancel = onCancel;
  }

  void attach(Host host) throws Exception {
    current = host.register(new Events(host));
    current.submit(interest);
  }

  /** A socket that cannot be watched would never be read again. */
  void attachOrClose(Host host) {
    try {
      attach(host);
    } catch (Exception e) {
      LOG.warn("closing a connection that epoll refuses; check fs.epoll.max_user_watches", e);
      try {
        channel.close();
      } catch (Exception closeFailure) {
        LOG.error("cannot close {}", channel.fd(), closeFailure);
      }
    }
  }

  void detach() {
    if (current != null) {
      current.cancel();
      current = null;
    }
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // Netty's signature.
  public <T> T attachment() {
    return Objects.requireNonNull(current).attachment();
  }

  @Override
  public long submit(IoOps ops) {
    interest = ops;
    return current == null ? -1 : current.submit(ops);
  }

  @Override
  public boolean isValid() {
    return valid;
  }

  @Override
  public boolean cancel() {
    if (!valid) {
      return false;
    }
    valid = false;
    detach();
    onCancel.accept(this);
    return true;
  }

  private final class Events implements EpollIoHandle {
    private final Host host;

    Events(Host host) {
      this.host = host;
    }

    @Override
    public FileDescriptor fd() {
      return channel.fd();
    }

    @Override
    public void handle(IoRegistration registration, IoEvent event) {
      if (host.admitsEvent()) {
        channel.handle(MovableRegistration.this, event);
      }
    }

    @Override
    public void close() throws Exception {
      channel.close();
    }
  }
}
