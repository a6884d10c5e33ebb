/** JSON documents as MySQL reads, orders, prints and addresses them. */
package io.polarj.sql.value.json;
