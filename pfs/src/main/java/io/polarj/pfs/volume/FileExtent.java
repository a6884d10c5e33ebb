package io.polarj.pfs.volume;

/**
 * A contiguous run of a file's bytes on its volume. The last one may extend past the file's size.
 */
public record FileExtent(long fileOffset, long volumeOffset, long bytes) {}
