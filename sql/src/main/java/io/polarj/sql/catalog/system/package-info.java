/** The rows of the system schemas, which are computed when a statement reads them. */
package io.polarj.sql.catalog.system;
