package io.polarj.storage.repair;

/** Carries messages to other nodes; may lose, repeat and reorder them. */
@FunctionalInterface
public interface RepairTransport {
  void send(int node, RepairMessage message);
}
