/** Connects the backup module to the settings and the data directory. */
package io.polarj.server.backup;
