/** Hash joins and nested-loop joins. */
package io.polarj.sql.operator.join;
