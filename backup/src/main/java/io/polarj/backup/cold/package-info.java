/** The cold stores that databases and their backups share. */
package io.polarj.backup.cold;
