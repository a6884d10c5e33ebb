package io.polarj.sql.metadata.account;

import io.polarj.sql.metadata.account.Resource.Level;

/** One privilege on one resource. */
public record Grant(Privilege privilege, Resource on) {
  public static Grant global(Privilege privilege) {
    return new Grant(privilege, Resource.GLOBAL);
  }

  boolean covers(Resource resource) {
    return on.level() == Level.DATABASE
        ? resource.level() != Level.GLOBAL && NamePatterns.matches(on.schema(), resource.schema())
        : on.contains(resource);
  }
}
