/** Conversion between Java strings and the bytes of MySQL character sets. */
package io.polarj.sql.value.charset;
