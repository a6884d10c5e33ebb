package io.polarj.engine.lsm.cold;

import java.io.IOException;

/**
 * Immutable objects of a few MiB, outside the volume. A request may never return: see {@link
 * ColdRequests}. Thread-safe.
 */
public interface ColdStore extends AutoCloseable {
  /** The store of a node that has none. */
  ColdStore NONE =
      new ColdStore() {
        @Override
        public void prepare() throws IOException {
          throw missing();
        }

        @Override
        public void put(String name, byte[] content) throws IOException {
          throw missing();
        }

        @Override
        public byte[] get(String name) throws IOException {
          throw missing();
        }

        private static IOException missing() {
          return new IOException(
              "the setting cold.target is empty; set it on all nodes and restart them");
        }
      };

  /** Verifies that the store can be used, and initializes an empty one. */
  void prepare() throws IOException;

  /** Durable on return. */
  void put(String name, byte[] content) throws IOException;

  /** A missing object is an error. */
  byte[] get(String name) throws IOException;

  @Override
  default void close() {}
}
