/** System variables: their declarations, types and values. */
package io.polarj.sql.metadata.variable;
