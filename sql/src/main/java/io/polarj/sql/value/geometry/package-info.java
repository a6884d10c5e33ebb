/** Geometry types and values, and their conversion from and to WKT and WKB. */
package io.polarj.sql.value.geometry;
