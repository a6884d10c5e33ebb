/** The database node's end of the links that carry proxied sessions. */
package io.polarj.sql.protocol.proxied;
