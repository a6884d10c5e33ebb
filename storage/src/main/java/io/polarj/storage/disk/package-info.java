/**
 * The ChunkServer's disk: geometry, superblock, checksums and buffers. FORMAT.md gives the byte
 * layouts.
 */
package io.polarj.storage.disk;
