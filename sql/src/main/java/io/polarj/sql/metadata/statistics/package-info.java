/** The histograms of columns, as they are stored in the definition of their table. */
package io.polarj.sql.metadata.statistics;
