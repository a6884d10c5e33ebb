/** The redo archive: its segments and timelines. */
package io.polarj.backup.archive;
