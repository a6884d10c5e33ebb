/**
 * Predicates, measures and constructions on geometries. JTS computes in the plane, and
 * GeographicLib provides the geodesics for the ellipsoid.
 */
package io.polarj.sql.value.geometry.analysis;
