/** MySQL's spatial functions: their signatures, argument checks and errors. */
package io.polarj.sql.expr.spatial;
