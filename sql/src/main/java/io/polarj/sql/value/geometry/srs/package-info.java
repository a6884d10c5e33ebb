/** Spatial reference systems and units of length, from the EPSG dataset. */
package io.polarj.sql.value.geometry.srs;
