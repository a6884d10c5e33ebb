/** The protocol between the proxy and a database node. */
package io.polarj.sql.protocol.link;
