/**
 * The failover trial: list-append transactions on real processes, and the checker of their history.
 */
package io.polarj.tools.history;
