/** SQL values: types, character sets, dates and times, JSON, geometry and full-text queries. */
package io.polarj.sql.value;
