/** Accounts, roles and privileges. */
package io.polarj.sql.account;
