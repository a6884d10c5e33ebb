/**
 * Calcite's validator with MySQL's rules. It resolves names, stars, aliases, ordinals and
 * functions, derives expression types, and checks the placement of aggregates and the functional
 * dependencies of grouped columns.
 */
package io.polarj.sql.bind.validate;
