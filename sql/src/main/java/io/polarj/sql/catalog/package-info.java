/** Schema metadata for clients: SHOW output and the information_schema tables. */
package io.polarj.sql.catalog;
