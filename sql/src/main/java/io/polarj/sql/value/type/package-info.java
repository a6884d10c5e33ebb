/** MySQL types as Calcite types, and MySQL's type rules. */
package io.polarj.sql.value.type;
