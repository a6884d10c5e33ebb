package io.polarj.platform.sim;

import io.polarj.platform.net.Address;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.MessageHandler;
import io.polarj.platform.net.Network;
import org.jspecify.annotations.NullMarked;

/** Lets a subclass observe, delay or drop the messages on the outgoing links of a network. */
@NullMarked
public abstract class InterceptedNetwork implements Network {
  private final Network network;

  protected InterceptedNetwork(Network network) {
    this.network = network;
  }

  /** Returns whether to send the message. */
  protected boolean onSend(Address peer, Message message) {
    return true;
  }

  /** Returns whether to deliver the answer. */
  protected boolean onAnswer(Address peer, Message message) {
    return true;
  }

  @Override
  public void listen(Address address, MessageHandler handler) {
    network.listen(address, handler);
  }

  @Override
  public Link connect(Address peer, MessageHandler answers) {
    Link link =
        network.connect(
            peer,
            (from, message) -> {
              if (onAnswer(peer, message)) {
                answers.onMessage(from, message);
              }
            });
    return new Link() {
      @Override
      public Address remote() {
        return peer;
      }

      @Override
      public void send(Message message) {
        if (onSend(peer, message)) {
          link.send(message);
        }
      }

      @Override
      public void close() {
        link.close();
      }
    };
  }

  @Override
  public void close() {
    network.close();
  }
}
