package io.polarj.pfs.shortcircuit;

import io.polarj.platform.disk.DiskReader;
import io.polarj.platform.net.Address;
import org.jspecify.annotations.NullMarked;

/** A ChunkServer of this host, and its disk. */
@NullMarked
public record LocalDisk(Address server, DiskReader reader) {}
