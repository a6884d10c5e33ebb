/**
 * Shares the processors among long statements, so that commits, leases and storage keep running
 * when hundreds of them compete.
 */
package io.polarj.sql.session.cpu;
