/** Accounts, views, programs, events and system variables, and their storage in the catalog. */
package io.polarj.sql.metadata;
