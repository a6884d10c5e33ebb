package io.polarj.storage.wal;

/**
 * The end of a log, with the state needed to continue it.
 *
 * @param session the number of the incarnation that wrote the last batch
 * @param sequence the number of the last batch
 * @param crc the checksum of the last batch, which the next one records
 * @param checkpoint the generation of the newest checkpoint
 */
public record WalEnd(long position, long session, long sequence, int crc, long checkpoint) {}
