package io.polarj.sql.protocol;

/**
 * A port to listen on. A read-write listener serves clients only while the node is the primary. A
 * read-only listener always serves them, and rejects writes even on the primary. Port 0 selects a
 * free port.
 */
public record Listener(String host, int port, boolean readOnly) {}
