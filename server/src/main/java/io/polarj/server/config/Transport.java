package io.polarj.server.config;

/** The transport between processes. */
public enum Transport {
  TCP,
  /** Requires RDMA hardware; see the README of the platform module. */
  RDMA
}
