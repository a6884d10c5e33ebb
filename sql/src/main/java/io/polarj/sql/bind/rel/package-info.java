/** Relational operators that the binder produces in addition to Calcite's. */
package io.polarj.sql.bind.rel;
