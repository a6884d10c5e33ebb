package io.polarj.pfs.nio;

import io.polarj.pfs.file.Access;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/**
 * Users and groups, which a volume stores as numeric IDs. The ID is also the name, because hosts
 * may map IDs to names differently.
 */
final class Principals extends UserPrincipalLookupService {
  record User(int id) implements UserPrincipal {
    @Override
    public String getName() {
      return Integer.toUnsignedString(id);
    }

    @Override
    public String toString() {
      return getName();
    }
  }

  record Group(int id) implements GroupPrincipal {
    @Override
    public String getName() {
      return Integer.toUnsignedString(id);
    }

    @Override
    public String toString() {
      return getName();
    }
  }

  @Override
  public UserPrincipal lookupPrincipalByName(String name) throws UserPrincipalNotFoundException {
    return new User(id(name));
  }

  @Override
  public GroupPrincipal lookupPrincipalByGroupName(String name)
      throws UserPrincipalNotFoundException {
    return new Group(id(name));
  }

  private static int id(String name) throws UserPrincipalNotFoundException {
    try {
      int id = Integer.parseUnsignedInt(name);
      if (id != Access.UNSPECIFIED) {
        return id;
      }
    } catch (NumberFormatException e) {
      throw (UserPrincipalNotFoundException) new UserPrincipalNotFoundException(name).initCause(e);
    }
    throw new UserPrincipalNotFoundException(name);
  }
}
