package io.polarj.polarctrl.topology;

/** What a database node reports that it is doing. */
public enum MemberState {
  /** A follower that cannot serve reads: it is catching up or has no lease. */
  JOINING,
  REPLICA,
  PROMOTING,
  PRIMARY,
  DEMOTING;

  public boolean follower() {
    return this == JOINING || this == REPLICA;
  }
}
