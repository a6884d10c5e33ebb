package io.polarj.sql.session.transfer;

import io.polarj.sql.session.StateKey;

/** The new value of an entry of a {@link SessionState}; null if the entry was removed. */
public record StateChange(StateKey key, byte[] value) {}
