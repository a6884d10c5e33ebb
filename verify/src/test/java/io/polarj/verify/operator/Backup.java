package io.polarj.verify.operator;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** A backup that the operator has not deleted, and the rows that it must restore. */
@NullMarked
record Backup(Path target, String id, Rows rows) {}
