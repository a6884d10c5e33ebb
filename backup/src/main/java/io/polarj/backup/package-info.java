/**
 * Backups, the redo archive and point-in-time restore. docs/operators/BACKUP.md describes the
 * design.
 */
package io.polarj.backup;
