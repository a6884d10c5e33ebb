/** Statement rules as the catalog stores them. */
package io.polarj.sql.metadata.rule;
