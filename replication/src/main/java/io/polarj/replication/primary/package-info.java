/** The primary's side of replication: replica registration, announcements and bounds. */
package io.polarj.replication.primary;
