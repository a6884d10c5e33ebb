package io.polarj.server.standby;

import java.util.Arrays;

/**
 * The requests that clusters and {@code polarj standby} send as {@code STANDBY verb 'argument',
 * ...}.
 */
public enum StandbyVerb {
  /** Carries a shipping request in Base64 and returns the encoded reply. */
  SHIP(1),
  /** Returns a {@link SiteState}. */
  STATE(0),
  /** Unregisters a standby by name or address. */
  REMOVE(1),
  /** Makes a primary the standby of the given address, which must have the given name. */
  FOLLOW(2),
  /** Makes a standby the primary. */
  PROMOTE(0),
  /** Swaps roles with the source, which reaches this cluster at the given address. */
  SWITCHOVER(1),
  /** Replaces a standby's database with a new base copy. */
  RESEED(0),
  /** Tells the source a standby's name, and the code of the highest format level that it reads. */
  SUPPORTS(2),
  /** Raises the database's format level to the given code. */
  FINALIZE(1),
  /** Returns a {@link ColdReport}. */
  COLD(0),
  /** Returns a {@link StoresReport}. */
  STORES(0),
  /** Makes the cluster remember a store, which is encoded in Base64. */
  REMEMBER(1),
  /** Makes the cluster forget the store at a location. */
  FORGET(1),
  /** Returns the names of the {@link UnprotectedInstances}. */
  INSTANCES(0);

  private final int arguments;

  StandbyVerb(int arguments) {
    this.arguments = arguments;
  }

  /** Throws {@code IllegalArgumentException} for an unknown verb or a wrong argument count. */
  public static StandbyVerb of(String name, int arguments) {
    return Arrays.stream(values())
        .filter(verb -> verb.name().equalsIgnoreCase(name) && verb.arguments == arguments)
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "this is not a valid STANDBY request; use `polarj standby`"));
  }

  /** Whether only the default instance takes this request. */
  public boolean needsDefaultInstance() {
    return switch (this) {
      case STATE, COLD, STORES, REMEMBER, FORGET -> false;
      case SHIP, REMOVE, FOLLOW, PROMOTE, SWITCHOVER, RESEED, SUPPORTS, FINALIZE, INSTANCES -> true;
    };
  }
}
