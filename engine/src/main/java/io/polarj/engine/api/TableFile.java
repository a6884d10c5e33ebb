package io.polarj.engine.api;

import io.polarj.engine.schema.PartitionName;

/**
 * The file of a table or a partition on the volume.
 *
 * @param partition null for the file of a table
 */
public record TableFile(
    long tableId,
    ObjectName table,
    PartitionName partition,
    String path,
    long bytes,
    long allocatedBytes) {}
