package io.polarj.engine.api;

/** One step of {@link Engine#renameTables}. */
public record TableRename(ObjectName from, ObjectName to) {}
