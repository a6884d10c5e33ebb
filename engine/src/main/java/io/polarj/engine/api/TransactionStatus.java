package io.polarj.engine.api;

import java.time.Instant;

/** A transaction as INNODB_TRX shows it. The lock counts do not include implicit locks. */
public record TransactionStatus(
    LockReport.Owner owner,
    Instant started,
    IsolationLevel isolation,
    boolean readOnly,
    long rowsModified,
    long rowsLocked,
    long tablesLocked,
    long lockStructures,
    long lockMemoryBytes) {}
