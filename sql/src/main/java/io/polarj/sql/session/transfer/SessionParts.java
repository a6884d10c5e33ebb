package io.polarj.sql.session.transfer;

import io.polarj.engine.dictionary.TemporaryTableCodec;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.temporary.TemporaryTables;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.context.UserVariable;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.ConditionItem;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionVariables;
import io.polarj.sql.session.StateKey.Kind;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.session.UserLocks;
import io.polarj.sql.session.transfer.SessionState.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The entries of a {@link SessionState} that the session itself holds. */
public final class SessionParts {
  /** Temporary tables up to this size, by their memory estimate, are reported on every change. */
  private static final long REPORTED_TEMPORARY_BYTES = 64 * 1024;

  public static final List<SystemVariable<?>> SESSION_VARIABLES =
      VariableCatalog.all().stream()
          .filter(variable -> variable.scope() != VariableScope.GLOBAL)
          .toList();

  private static final List<SystemVariable<?>> VARIABLES_OF_0_4 =
      SESSION_VARIABLES.stream().filter(variable -> !variable.isNew()).toList();
  private static final List<SystemVariable<?>> CHARACTERISTICS =
      List.of(Variables.TRANSACTION_ISOLATION, Variables.TRANSACTION_READ_ONLY);

  private SessionParts() {}

  static Map<Kind, Part> of(Session session) {
    return Map.of(
        Kind.VARIABLES, new SystemVariables(session),
        Kind.CONTEXT, new Context(session),
        Kind.DIAGNOSTICS, new Diagnostics(session),
        Kind.USER_VARIABLE, new UserVariables(session),
        Kind.USER_LOCKS, new Locks(session),
        Kind.TEMPORARY_TABLES, new Tables(session.temporaryTables()));
  }

  private static final class SystemVariables implements Part {
    private final Session session;
    private final SessionVariables variables;
    private VariableValues polled;

    SystemVariables(Session session) {
      this.session = session;
      this.variables = session.variables();
    }

    @Override
    public boolean poll() {
      boolean changed = polled != variables.values();
      polled = variables.values();
      return changed;
    }

    @Override
    public byte[] encode(String name) {
      // A node of release 0.4 fails on unknown names. SET has accepted only harmless ones of them.
      boolean upgraded = session.services().engine().formatLevel().atLeast(FormatLevel.V0_5);
      return new StateWriter()
          .variables(variables.values(), upgraded ? SESSION_VARIABLES : VARIABLES_OF_0_4)
          .toBytes();
    }

    @Override
    public void restore(String name, byte[] value) {
      polled = new StateReader(value).variables();
      variables.restore(polled);
    }
  }

  private static final class Context implements Part {
    /** All that the entry is encoded from, so that equal values need no new encoding. */
    private record Values(
        String user,
        String schema,
        VariableValues next,
        AccountName account,
        List<AccountName> roles) {}

    private final Session session;
    private Values polled;

    Context(Session session) {
      this.session = session;
    }

    private Values current() {
      Privileges privileges = session.security().loadedPrivileges();
      return new Values(
          session.security().user(),
          session.currentSchema(),
          session.transactions().nextCharacteristics(),
          privileges.account(),
          privileges.activeRoles());
    }

    @Override
    public boolean poll() {
      Values before = polled;
      polled = current();
      return !polled.equals(before);
    }

    @Override
    public byte[] encode(String name) {
      Values values = current();
      StateWriter out = new StateWriter().text(values.user()).text(values.schema());
      out.flag(values.next() != null);
      if (values.next() != null) {
        out.variables(values.next(), CHARACTERISTICS);
      }
      out.text(values.account().user()).text(values.account().host());
      values.roles().forEach(role -> out.text(role.user()).text(role.host()));
      return out.toBytes();
    }

    @Override
    public void restore(String name, byte[] value) {
      polled = null;
      StateReader in = new StateReader(value);
      session.security().user(in.text());
      session.database().restore(in.text());
      session.transactions().nextCharacteristics(in.flag() ? in.variables() : null);
      AccountName account = new AccountName(in.text(), in.text());
      List<AccountName> roles = new ArrayList<>();
      while (in.hasMore()) {
        roles.add(new AccountName(in.text(), in.text()));
      }
      session.security().restore(account, roles);
      if (!session.placement().offloaded()) {
        session.services().sessions().accountUsage().resume(session, account);
      }
    }
  }

  private record Diagnostics(Session session) implements Part {
    @Override
    public boolean poll() {
      return true;
    }

    @Override
    public byte[] encode(String name) {
      StateWriter out = new StateWriter();
      out.number(session.counters().lastInsertId())
          .number(session.counters().rowCount())
          .number(session.counters().foundRows());
      out.position(session.consistency().position()).position(session.placement().observed());
      write(session.warnings(), out);
      return out.toBytes();
    }

    @Override
    public void restore(String name, byte[] value) {
      StateReader in = new StateReader(value);
      session.counters().lastInsertId(in.number());
      session.counters().rowCount(in.number());
      session.counters().foundRows(in.number());
      session.consistency().position(in.position());
      session.placement().observed(in.position());
      read(session.warnings(), in);
    }

    private static void write(Warnings warnings, StateWriter out) {
      List<Warnings.Entry> entries = warnings.entries();
      out.integer(warnings.count()).integer(warnings.errors()).integer(entries.size());
      for (Warnings.Entry entry : entries) {
        out.text(entry.level()).integer(entry.code()).text(entry.message()).text(entry.sqlState());
        out.integer(entry.items().size());
        entry.items().forEach((item, value) -> out.constant(item).text(value));
      }
    }

    private static void read(Warnings warnings, StateReader in) {
      int count = in.integer();
      int errors = in.integer();
      List<Warnings.Entry> entries = new ArrayList<>();
      for (int left = in.integer(); left > 0; left--) {
        Map<ConditionItem, String> items = new LinkedHashMap<>();
        entries.add(new Warnings.Entry(in.text(), in.integer(), in.text(), in.text(), items));
        for (int itemsLeft = in.integer(); itemsLeft > 0; itemsLeft--) {
          items.put(in.constant(ConditionItem.class), in.text());
        }
      }
      warnings.restore(count, errors, entries);
    }
  }

  private record UserVariables(Session session) implements Part {
    @Override
    public byte[] encode(String name) {
      UserVariable variable = session.variables().user(name);
      if (variable.equals(UserVariable.UNSET)) {
        return null;
      }
      StateWriter out = new StateWriter().value(variable.value()).constant(variable.collation());
      if (variable.unsigned()
          && session.services().engine().formatLevel().atLeast(FormatLevel.V0_6)) {
        out.flag(true);
      }
      return out.toBytes();
    }

    @Override
    public void restore(String name, byte[] value) {
      session.variables().restoreUser(name, value == null ? UserVariable.UNSET : decode(value));
    }

    private static UserVariable decode(byte[] value) {
      StateReader in = new StateReader(value);
      return new UserVariable(in.value(), in.constant(Collation.class), in.hasMore() && in.flag());
    }
  }

  /** The locks of GET_LOCK, which only the primary holds. */
  private record Locks(Session session) implements Part {
    @Override
    public byte[] encode(String name) {
      Map<String, Integer> held = locks().heldBy(session.connectionId());
      StateWriter out = new StateWriter();
      held.forEach((lock, count) -> out.text(lock).integer(count));
      return held.isEmpty() ? null : out.toBytes();
    }

    @Override
    public void restore(String name, byte[] value) {
      if (session.placement().offloaded()) {
        return;
      }
      Map<String, Integer> held = new HashMap<>();
      StateReader in = new StateReader(value == null ? new byte[0] : value);
      while (in.hasMore()) {
        held.put(in.text(), in.integer());
      }
      locks().reclaim(session, held);
    }

    private UserLocks locks() {
      return session.services().sessions().userLocks();
    }
  }

  private record Tables(TemporaryTables tables) implements Part {
    @Override
    public boolean poll() {
      return tables.takeModified();
    }

    @Override
    public boolean uncommitted() {
      return tables.undo().savepoint() != 0;
    }

    @Override
    public boolean bulky(String name) {
      return tables.sizeBytes() > REPORTED_TEMPORARY_BYTES;
    }

    @Override
    public byte[] encode(String name) {
      return tables.isEmpty() ? null : TemporaryTableCodec.encode(tables);
    }

    @Override
    public void restore(String name, byte[] value) {
      tables.dropAll();
      if (value != null) {
        TemporaryTableCodec.decode(value, tables);
      }
    }
  }
}
