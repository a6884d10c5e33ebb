package io.polarj.backup.repository;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a cluster remembers of a backup target or a cold store.
 *
 * @param id its {@link StoreIdentity}; empty if the cluster knows only that the store exists
 * @param reservation of a cold store: the registration that a restore made for this cluster, or
 *     empty
 * @param recordedTargets of a cold store: the backup targets that this cluster has recorded there
 */
public record KnownStore(
    String location, Role role, String id, String reservation, List<String> recordedTargets) {
  /** The order is part of the format. */
  public enum Role {
    COLD,
    /** Has backups or redo of this cluster. */
    TARGET,
    /** The cluster was restored from it, and has not written to it. */
    ORIGIN,
    /** The archive of a release up to 0.3, which kept only the SHA-256 of the location. */
    HASHED_ARCHIVE
  }

  public static KnownStore of(String location, Role role, String id) {
    return new KnownStore(location, role, id, "", List.of());
  }

  public KnownStore withRecordedTargets(List<String> targets) {
    return new KnownStore(location, role, id, reservation, targets);
  }

  public KnownStore withReservation(String clusterId) {
    return new KnownStore(location, role, id, clusterId, recordedTargets);
  }

  public MessageWriter encode(MessageWriter out) {
    out.putString(location)
        .putByte(role.ordinal())
        .putString(id)
        .putString(reservation)
        .putInt(recordedTargets.size());
    recordedTargets.forEach(out::putString);
    return out;
  }

  public static KnownStore decode(MessageReader in) {
    String location = in.getString();
    int role = in.getByte();
    if (role < 0 || role >= Role.values().length) {
      throw new MalformedMessageException(
          "the store " + location + " has the unknown role " + role);
    }
    return new KnownStore(
        location,
        Role.values()[role],
        in.getString(),
        in.getString(),
        Stream.generate(in::getString).limit(in.getCount(Integer.BYTES)).toList());
  }
}
