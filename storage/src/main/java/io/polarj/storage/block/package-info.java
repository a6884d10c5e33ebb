/**
 * The data blocks of a disk: their owners and versions, sector checksums, the write-back cache, and
 * each replica's view of them.
 */
package io.polarj.storage.block;
