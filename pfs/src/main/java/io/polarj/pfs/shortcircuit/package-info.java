/** Reads of a volume's writer that go straight to a ChunkServer's disk on the same host. */
package io.polarj.pfs.shortcircuit;
