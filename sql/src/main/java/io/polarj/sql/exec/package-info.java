/**
 * Plans and runs queries, DML and DDL. Contains {@link io.polarj.sql.exec.SqlEngine}, the plan
 * cache and the statement plans.
 */
package io.polarj.sql.exec;
