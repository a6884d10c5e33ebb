/**
 * Backups, the redo archive and point-in-time restore. The module's README describes the design.
 */
package io.polarj.backup;
