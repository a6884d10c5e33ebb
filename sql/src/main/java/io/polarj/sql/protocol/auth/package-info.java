/** Authentication of clients. */
package io.polarj.sql.protocol.auth;
