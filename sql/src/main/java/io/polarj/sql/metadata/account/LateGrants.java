package io.polarj.sql.metadata.account;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.sql.metadata.ObjectType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The privileges and roles that an account received while the recycle bin had entries. They do not
 * apply to those entries, because a grant names an object and the name may have a new owner.
 *
 * <p>The record commits with the change of the account, and needs no clock. It is stored beside the
 * account, under a key that release 0.4 does not read.
 */
@NullMarked
public record LateGrants(List<Batch> batches) {
  private static final LateGrants NONE = new LateGrants(List.of());
  private static final ObjectType<LateGrants> TYPE =
      new ObjectType<>(ObjectKey.Kind.VARIABLES, LateGrants.class);

  /**
   * Grants and roles that are newer than an entry.
   *
   * @param afterMicros the time of the bin's newest entry when they were granted
   */
  public record Batch(long afterMicros, Set<Grant> grants, Set<AccountName> roles) {
    private boolean isEmpty() {
      return grants.isEmpty() && roles.isEmpty();
    }

    private Batch heldBy(Account account) {
      return new Batch(
          afterMicros,
          grants.stream().filter(account.grants()::contains).collect(Collectors.toSet()),
          roles.stream().filter(account.roleNames()::contains).collect(Collectors.toSet()));
    }
  }

  /** Adds the records for a change of the catalog's objects. Other DDL must be excluded. */
  public static CatalogObjects recordedIn(CatalogObjects changed, Catalog before) {
    List<String> accounts =
        changed.differences(before.objects()).stream()
            .filter(key -> key.kind() == ObjectKey.Kind.ACCOUNT)
            .map(ObjectKey::name)
            .toList();
    List<BinEntry> bin = accounts.isEmpty() ? List.of() : BinEntry.all(before);
    CatalogObjects result = changed;
    for (String name : accounts) {
      Account account = new AccountCatalog(changed).findStored(name);
      LateGrants late =
          account == null || bin.isEmpty()
              ? NONE
              : of(changed, name)
                  .after(new AccountCatalog(before.objects()).findStored(name), account, bin);
      result =
          late.batches.isEmpty()
              ? TYPE.remove(result, Catalog.INTERNAL_SCHEMA, name)
              : TYPE.put(result, Catalog.INTERNAL_SCHEMA, name, late);
    }
    return result;
  }

  private static LateGrants of(CatalogObjects objects, String account) {
    return Objects.requireNonNullElse(TYPE.find(objects, Catalog.INTERNAL_SCHEMA, account), NONE);
  }

  /** Adds what the account gained. Omits what it lost, and what precedes all entries. */
  private LateGrants after(@Nullable Account old, Account account, List<BinEntry> bin) {
    Set<Grant> grants = new HashSet<>(account.grants());
    Set<AccountName> roles = new HashSet<>(account.roleNames());
    if (old != null) {
      grants.removeAll(old.grants());
      roles.removeAll(old.roleNames());
    }
    List<Batch> all = new ArrayList<>(batches);
    all.add(new Batch(bin.getLast().origin().micros(), grants, roles));
    return new LateGrants(
        all.stream()
            .filter(batch -> batch.afterMicros >= bin.getFirst().origin().micros())
            .map(batch -> batch.heldBy(account))
            .filter(batch -> !batch.isEmpty())
            .toList());
  }

  /**
   * The part of today's privileges that applies to an entry: the global ones, which belong to no
   * name, and those that the account has held since before the entry was made.
   */
  public static Privileges applicableTo(BinEntry entry, Privileges today, CatalogObjects objects) {
    if (today.unrestricted()) {
      return today;
    }
    AccountCatalog accounts = new AccountCatalog(objects);
    Set<Grant> early = new HashSet<>();
    Set<AccountName> visited = new HashSet<>();
    Deque<AccountName> pending = new ArrayDeque<>(List.of(today.account()));
    while (!pending.isEmpty()) {
      Account account = accounts.find(pending.pop());
      if (account != null && visited.add(account.name())) {
        Batch held = of(objects, account.name().toSql()).heldSince(entry, account);
        early.addAll(held.grants);
        held.roles.stream()
            .filter(role ->
                !account.name().equals(today.account()) || today.activeRoles().contains(role))
            .forEach(pending::add);
      }
    }
    return new Privileges(
        today.account(),
        false,
        today.activeRoles(),
        today.grants().stream()
            .filter(grant -> grant.on().equals(Resource.GLOBAL) || early.contains(grant))
            .collect(Collectors.toSet()),
        today.administeredRoles());
  }

  private Batch heldSince(BinEntry entry, Account account) {
    Batch held = new Batch(0, new HashSet<>(account.grants()), new HashSet<>(account.roleNames()));
    for (Batch late : batches) {
      if (late.afterMicros >= entry.origin().micros()) {
        held.grants.removeAll(late.grants);
        held.roles.removeAll(late.roles);
      }
    }
    return held;
  }
}
