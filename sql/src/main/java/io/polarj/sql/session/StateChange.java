package io.polarj.sql.session;

/** The new value of an entry of a {@link SessionState}; null if the entry was removed. */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record StateChange(StateKey key, byte[] value) {}
