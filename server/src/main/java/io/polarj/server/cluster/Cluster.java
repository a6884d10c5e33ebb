package io.polarj.server.cluster;

import java.util.List;

/** A running cluster, in one process or many. */
public interface Cluster extends AutoCloseable {
  /** One line per role, with its name and address. */
  List<String> endpoints();

  @Override
  void close();
}
