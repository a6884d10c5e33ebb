/** The functions of VECTOR values, as MySQL 9 and MariaDB 11.8 name them. */
package io.polarj.sql.expr.vector;
