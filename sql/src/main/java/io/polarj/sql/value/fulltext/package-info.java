/** Parses the text of MATCH ... AGAINST, finds the matching rows in an index and ranks them. */
package io.polarj.sql.value.fulltext;
