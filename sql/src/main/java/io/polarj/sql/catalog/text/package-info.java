/** Tables, types and queries as SQL text, as SHOW CREATE and DESCRIBE print them. */
package io.polarj.sql.catalog.text;
