/** The event loops of connections, which have a thread only while they are busy. */
package io.polarj.sql.protocol.loop;
