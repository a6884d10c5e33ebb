/**
 * {@code polarj migrate}: copies databases from MySQL or MariaDB as a client of both servers, and
 * leaves following the source to the primary.
 */
package io.polarj.server.migrate;
