package io.polarj.storage.wal;

/** The log positions of a record and of its batch. The log is truncated at batch boundaries. */
public record WalPosition(long batch, long record) {}
