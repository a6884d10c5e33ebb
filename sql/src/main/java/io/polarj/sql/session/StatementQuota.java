package io.polarj.sql.session;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.account.Account;
import io.polarj.sql.metadata.account.AccountCatalog;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.ResourceLimit;
import io.polarj.sql.session.monitor.StatementDigest;
import java.util.Map;

/** Charges a client's statements to the hourly limits of its account. Not thread-safe. */
public final class StatementQuota {
  private final Session session;
  private CatalogObjects loadedFrom;
  private AccountName loadedFor;
  private Map<ResourceLimit, Long> limits = Map.of();

  public StatementQuota(Session session) {
    this.session = session;
  }

  /** Throws error 1226 if the account has used up its queries or its updates. */
  public void charge(String sql, LexerOptions lexer) {
    if (session.security().loadedPrivileges().unrestricted()) {
      return;
    }
    load();
    if (limits.containsKey(ResourceLimit.MAX_QUERIES_PER_HOUR)) {
      session.placement().preferPrimary(); // One node must count them all.
      use(ResourceLimit.MAX_QUERIES_PER_HOUR);
    }
    if (limits.containsKey(ResourceLimit.MAX_UPDATES_PER_HOUR)
        && StatementDigest.abridged(sql, lexer).command().changesData()) {
      use(ResourceLimit.MAX_UPDATES_PER_HOUR);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private void load() {
    CatalogObjects objects = session.services().engine().catalog().knownObjects();
    AccountName name = session.security().loadedPrivileges().account();
    if (objects != null && (objects != loadedFrom || !name.equals(loadedFor))) {
      Account account = new AccountCatalog(objects).find(name);
      limits = account == null ? Map.of() : account.login().limits();
      loadedFrom = objects;
      loadedFor = name;
    }
  }

  private void use(ResourceLimit resource) {
    SessionServices services = session.services();
    services
        .sessions()
        .accountUsage()
        .use(loadedFor, limits, resource, services.clock().wallMillis());
  }
}
