/**
 * A node's audit log: the classes of events, the redaction of passwords, the JSON lines, and the
 * buffer and files that hold them. {@code SessionAudit} supplies the events.
 */
package io.polarj.sql.audit;
