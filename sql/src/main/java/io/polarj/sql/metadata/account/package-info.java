/** Accounts, roles and privileges. */
package io.polarj.sql.metadata.account;
