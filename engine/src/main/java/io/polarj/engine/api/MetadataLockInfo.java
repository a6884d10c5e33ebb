package io.polarj.engine.api;

/**
 * A granted or pending metadata lock, for monitoring.
 *
 * @param mode the lock type as MySQL names it, such as SHARED_READ
 * @param connectionId the owner's connection, or 0 if the owner has none on this node
 */
public record MetadataLockInfo(ObjectName name, String mode, boolean granted, long connectionId) {}
