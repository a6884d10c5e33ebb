/**
 * The ChunkServer: one disk, its replicas and the network, on one event loop. The module's README
 * describes the write and read paths.
 */
package io.polarj.storage.chunkserver;
