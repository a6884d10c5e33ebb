/** The ChunkServer and its replication protocol. The module's README describes the data path. */
package io.polarj.storage;
