/** Typed storage of views, routines, triggers and accounts in the catalog. */
package io.polarj.sql.object;
