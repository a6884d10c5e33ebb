package io.polarj.server.config;

/** What carries the messages between processes. */
public enum Transport {
  TCP,
  /** On machines that have it; see the README of module platform. */
  RDMA
}
