# Transactions, savepoints and isolation, with two sessions.
CREATE TABLE t (id INT PRIMARY KEY, v INT);
= rows 0
INSERT INTO t VALUES (1, 10), (2, 20), (3, 30);
= rows 3
START TRANSACTION;
= rows 0
UPDATE t SET v = 11 WHERE id = 1;
= rows 1
session b
SELECT v FROM t WHERE id = 1;
= v
= 10
SET innodb_lock_wait_timeout = 1;
= rows 0
UPDATE t SET v = 12 WHERE id = 1;
= error 1205 HY000: Lock wait timeout exceeded; try restarting transaction
SELECT v FROM t WHERE id = 1 FOR UPDATE NOWAIT;
= error 3572 HY000: Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set.
SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED;
= id
= 2
= 3
session a
COMMIT;
= rows 0
session b
SELECT v FROM t WHERE id = 1;
= v
= 11
session a
BEGIN;
= rows 0
SELECT v FROM t WHERE id = 2;
= v
= 20
session b
UPDATE t SET v = 21 WHERE id = 2;
= rows 1
session a
SELECT v FROM t WHERE id = 2;
= v
= 20
SELECT v FROM t WHERE id = 2 FOR UPDATE;
= v
= 21
UPDATE t SET v = v + 1 WHERE id = 2;
= rows 1
SELECT v FROM t WHERE id = 2;
= v
= 22
ROLLBACK;
= rows 0
SELECT v FROM t WHERE id = 2;
= v
= 21
SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
= rows 0
BEGIN;
= rows 0
SELECT v FROM t WHERE id = 2;
= v
= 21
session b
UPDATE t SET v = 22 WHERE id = 2;
= rows 1
session a
SELECT v FROM t WHERE id = 2;
= v
= 22
COMMIT;
= rows 0
SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ;
= rows 0
BEGIN;
= rows 0
INSERT INTO t VALUES (4, 40);
= rows 1
SAVEPOINT one;
= rows 0
INSERT INTO t VALUES (5, 50);
= rows 1
SAVEPOINT two;
= rows 0
DELETE FROM t;
= rows 5
ROLLBACK TO two;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 5
ROLLBACK TO SAVEPOINT one;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 4
RELEASE SAVEPOINT one;
= rows 0
ROLLBACK TO one;
= error 1305 42000: SAVEPOINT one does not exist
COMMIT;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 4
SET autocommit = 0;
= rows 0
INSERT INTO t VALUES (6, 60);
= rows 1
session b
SELECT COUNT(*) FROM t;
= COUNT(*)
= 4
session a
ROLLBACK;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 4
INSERT INTO t VALUES (7, 70);
= rows 1
SET autocommit = 1;
= rows 0
ROLLBACK;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 5
START TRANSACTION READ ONLY;
= rows 0
INSERT INTO t VALUES (8, 80);
= error 1792 25006: Cannot execute statement in a READ ONLY transaction.
COMMIT;
= rows 0
START TRANSACTION WITH CONSISTENT SNAPSHOT;
= rows 0
session b
INSERT INTO t VALUES (9, 90);
= rows 1
session a
SELECT COUNT(*) FROM t;
= COUNT(*)
= 5
COMMIT WORK;
= rows 0
SELECT COUNT(*) FROM t;
= COUNT(*)
= 6
BEGIN WORK;
= rows 0
INSERT INTO t VALUES (10, 100);
= rows 1
INSERT INTO t VALUES (11, 110), (1, 0);
= error 1062 23000: Duplicate entry '1' for key 't.PRIMARY'
SELECT COUNT(*) FROM t WHERE id >= 10;
= COUNT(*)
= 1
CREATE TABLE ddl_commits (id INT);
= rows 0
ROLLBACK;
= rows 0
SELECT COUNT(*) FROM t WHERE id >= 10;
= COUNT(*)
= 1
SET TRANSACTION ISOLATION LEVEL SERIALIZABLE;
= rows 0
BEGIN;
= rows 0
SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
= error 1568 25001: Transaction characteristics can't be changed while a transaction is in progress
COMMIT AND CHAIN;
= rows 0
# SET TRANSACTION holds for one transaction.
ROLLBACK;
= rows 0
SET autocommit = 0;
= rows 0
SET TRANSACTION READ ONLY;
= rows 0
SELECT COUNT(*) FROM t WHERE id = 1;
= COUNT(*)
= 1
COMMIT;
= rows 0
UPDATE t SET v = v + 1 WHERE id = 1;
= rows 1
COMMIT;
= rows 0
SET TRANSACTION READ ONLY;
= rows 0
ROLLBACK;
= rows 0
UPDATE t SET v = v + 1 WHERE id = 1;
= rows 1
SET autocommit = 1;
= rows 0
SET TRANSACTION READ ONLY;
= rows 0
BEGIN;
= rows 0
UPDATE t SET v = v + 1 WHERE id = 1;
= error 1792 25006: Cannot execute statement in a READ ONLY transaction.
COMMIT;
= rows 0
UPDATE t SET v = v + 1 WHERE id = 1;
= rows 1

# A savepoint alone is no work outside a global transaction.
session xa
SET autocommit = 0;
= rows 0
SAVEPOINT early;
= rows 0
XA START 'order-1';
= rows 0
ROLLBACK TO early;
= error 1305 42000: SAVEPOINT early does not exist
XA END 'order-1';
= rows 0
XA ROLLBACK 'order-1';
= rows 0
SET autocommit = 1;
= rows 0
