package io.polarj.storage.wal;

/**
 * A record read from the log.
 *
 * @param type defined by the owner, 1 to 255
 * @param owner the replica that it belongs to
 * @param body null if the body is damaged but the header and head are intact
 * @param bodyBytes the body's length, even if it is damaged
 */
public record WalRecord(
    int type, long owner, WalPosition place, byte[] head, byte[] body, int bodyBytes) {}
