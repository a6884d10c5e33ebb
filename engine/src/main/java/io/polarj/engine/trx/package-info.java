/** Transactions: ids, commit LSNs, snapshots, undo, rollback and purge. */
package io.polarj.engine.trx;
