/** DDL statements: their validation, and their translation to engine calls. */
package io.polarj.sql.exec.ddl;
