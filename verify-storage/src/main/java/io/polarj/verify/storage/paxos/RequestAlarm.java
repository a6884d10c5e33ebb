package io.polarj.verify.storage.paxos;

/** Counts a host's volume requests and triggers its crash at a given one. */
final class RequestAlarm {
  private long requests;
  private long last = Long.MAX_VALUE;
  private Runnable death = () -> {};

  long requests() {
    return requests;
  }

  /** Schedules the crash for the n-th further request. */
  void set(long n, Runnable how) {
    last = requests + n;
    death = how;
  }

  void off() {
    last = Long.MAX_VALUE;
  }

  /** Counts a request and returns whether the host must crash on it. */
  boolean counted() {
    return ++requests == last;
  }

  Runnable death() {
    return death;
  }
}
