/**
 * Derives the types that clients are told for the expressions of a select list. The rules follow
 * MySQL's, and have no effect on how values are computed or stored.
 */
package io.polarj.sql.bind.describe;
