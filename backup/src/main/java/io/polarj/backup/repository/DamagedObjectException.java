package io.polarj.backup.repository;

import java.io.IOException;

/** An object is missing or fails its checksum, although the target itself is reachable. */
public final class DamagedObjectException extends IOException {
  private static final long serialVersionUID = 1;

  public DamagedObjectException(Repository repository, String key, String defect) {
    this(repository.location(), key, defect);
  }

  public DamagedObjectException(String location, String key, String defect) {
    super("object " + location + "/" + key + " " + defect);
  }
}
