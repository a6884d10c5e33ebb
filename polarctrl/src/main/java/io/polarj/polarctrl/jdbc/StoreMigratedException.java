package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.store.StoreException;

/** The database is out of use, because its state was migrated to the built-in store. */
public final class StoreMigratedException extends StoreException {
  private static final long serialVersionUID = 1L;

  StoreMigratedException() {
    super(
        "the state in PolarCtrl's database was migrated to the built-in store; remove the setting"
            + " ctrl.database",
        null);
  }
}
