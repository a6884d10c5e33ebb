/** Restores: the choice of a backup and its redo, and the writing of the files. */
package io.polarj.backup.restore;
