/** Backups, the redo archive and point-in-time restore. docs/BACKUP.md describes the design. */
package io.polarj.backup;
