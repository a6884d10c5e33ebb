# Instant columns, ALGORITHM and LOCK.
CREATE TABLE p (id INT PRIMARY KEY);
= rows 0
CREATE TABLE t (id INT PRIMARY KEY, a INT, b VARCHAR(10), n INT NOT NULL, e ENUM('x','y'), KEY (a), KEY (e, b));
= rows 0
INSERT INTO t VALUES (1, 10, 'one', 100, 'x'), (2, NULL, NULL, 200, 'y');
= rows 2
ALTER TABLE t ADD f DECIMAL(5,2) NOT NULL DEFAULT 1.5 FIRST, ADD s VARCHAR(9) DEFAULT 'old' AFTER a, ALGORITHM=INSTANT;
= rows 0
ALTER TABLE t ALTER s SET DEFAULT 'new', ALGORITHM=INSTANT;
= rows 0
INSERT INTO t (id, n) VALUES (3, 300);
= rows 1
ALTER TABLE t ADD z INT NOT NULL, ADD k ENUM('p','q') NOT NULL, ADD w BINARY(2) DEFAULT 'ab', ADD d DATE DEFAULT '2020-02-29', ALGORITHM=INSTANT;
= rows 0
SELECT * FROM t ORDER BY id;
= f | id | a | s | b | n | e | z | k | w | d
= 1.50 | 1 | 10 | old | one | 100 | x | 0 | p | 0x6162 | 2020-02-29
= 1.50 | 2 | NULL | old | NULL | 200 | y | 0 | p | 0x6162 | 2020-02-29
= 1.50 | 3 | NULL | new | NULL | 300 | NULL | 0 | p | 0x6162 | 2020-02-29
ALTER TABLE t DROP s, DROP w, DROP d, ALGORITHM=INSTANT;
= rows 0
ALTER TABLE t ADD s INT AFTER id, ALGORITHM=INSTANT;
= rows 0
ALTER TABLE t RENAME COLUMN f TO price, ALGORITHM=INSTANT;
= rows 0
ALTER TABLE t MODIFY e ENUM('x','y','z'), ALGORITHM=INSTANT;
= rows 0
UPDATE t SET price = price + 1, e = 'z' WHERE id = 2;
= rows 1
SELECT * FROM t ORDER BY id;
= price | id | s | a | b | n | e | z | k
= 1.50 | 1 | NULL | 10 | one | 100 | x | 0 | p
= 2.50 | 2 | NULL | NULL | NULL | 200 | z | 0 | p
= 1.50 | 3 | NULL | NULL | NULL | 300 | NULL | 0 | p
SELECT id, price FROM t FORCE INDEX (a) WHERE a = 10;
= id | price
= 1 | 1.50
SELECT id FROM t FORCE INDEX (e) WHERE e = 'z';
= id
= 2
CREATE INDEX price ON t (price) ALGORITHM=INPLACE LOCK=NONE;
= rows 0
SELECT id FROM t FORCE INDEX (price) WHERE price = 1.5 ORDER BY id;
= id
= 1
= 3
ALTER TABLE t ADD u INT DEFAULT 1, ADD UNIQUE (u);
= error 1062 23000: Duplicate entry '1' for key 't.u'
ALTER TABLE t ADD u INT DEFAULT 1, ADD KEY (u), LOCK=NONE;
= rows 0
SELECT COUNT(*) FROM t FORCE INDEX (u) WHERE u = 1;
= COUNT(*)
= 3
ALTER TABLE t DROP e, ALGORITHM=INPLACE, LOCK=NONE;
= rows 0
SELECT id FROM t FORCE INDEX (e) WHERE b = 'one';
= id
= 1
ALTER TABLE t MODIFY n INT NULL, ADD KEY (n), LOCK=NONE;
= rows 0
ALTER TABLE t MODIFY z INT NULL, MODIFY price DECIMAL(5,2) NULL, LOCK=NONE;
= rows 0
UPDATE t SET price = NULL WHERE id = 1;
= rows 1
SELECT id FROM t FORCE INDEX (price) WHERE price IS NULL;
= id
= 1
CHECK TABLE t;
= Table | Op | Msg_type | Msg_text
= online_ddl.t | check | status | OK
ALTER TABLE t FORCE, ALGORITHM=INPLACE, LOCK=NONE;
= rows 0
ALTER TABLE t ALGORITHM=COPY;
= rows 3
ALTER TABLE t ADD c INT, ALGORITHM=COPY, LOCK=EXCLUSIVE;
= rows 3
SELECT * FROM t ORDER BY id;
= price | id | s | a | b | n | z | k | u | c
= NULL | 1 | NULL | 10 | one | 100 | 0 | p | 1 | NULL
= 2.50 | 2 | NULL | NULL | NULL | 200 | 0 | p | 1 | NULL
= 1.50 | 3 | NULL | NULL | NULL | 300 | 0 | p | 1 | NULL
# Refusals.
ALTER TABLE t ADD x INT, ALGORITHM=FAST;
= error 1800 HY000: Unknown ALGORITHM 'FAST'
ALTER TABLE t ADD x INT, LOCK=SOME;
= error 1801 HY000: Unknown LOCK type 'SOME'
ALTER TABLE t ADD x INT, ALGORITHM=INSTANT, LOCK=NONE;
= error 1221 HY000: Incorrect usage of ALGORITHM=INSTANT and LOCK=NONE/SHARED/EXCLUSIVE
ALTER TABLE t ADD x INT, ALGORITHM=COPY, LOCK=NONE;
= error 1846 0A000: LOCK=NONE is not supported. Reason: COPY algorithm requires a lock. Try LOCK=SHARED.
CREATE INDEX i ON t (b) ALGORITHM=INSTANT;
= error 1845 0A000: ALGORITHM=INSTANT is not supported for this operation. Try ALGORITHM=COPY/INPLACE.
DROP INDEX a ON t LOCK NONE ALGORITHM COPY;
= error 1846 0A000: LOCK=NONE is not supported. Reason: COPY algorithm requires a lock. Try LOCK=SHARED.
ALTER TABLE t DROP a, ALGORITHM=INSTANT;
= error 1845 0A000: ALGORITHM=INSTANT is not supported for this operation. Try ALGORITHM=COPY/INPLACE.
ALTER TABLE t FORCE, ALGORITHM=INSTANT;
= error 1845 0A000: ALGORITHM=INSTANT is not supported for this operation. Try ALGORITHM=COPY/INPLACE.
ALTER TABLE t MODIFY a BIGINT, ALGORITHM=INSTANT;
= error 1846 0A000: ALGORITHM=INSTANT is not supported. Reason: Need to rebuild the table to change column type. Try ALGORITHM=COPY/INPLACE.
ALTER TABLE t MODIFY a BIGINT, ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Cannot change column type INPLACE. Try ALGORITHM=COPY.
ALTER TABLE t DROP PRIMARY KEY, ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Dropping a primary key is not allowed without also adding a new primary key. Try ALGORITHM=COPY.
ALTER TABLE t DROP PRIMARY KEY, LOCK=NONE;
= error 1846 0A000: LOCK=NONE is not supported. Reason: Dropping a primary key is not allowed without also adding a new primary key. Try LOCK=SHARED.
ALTER TABLE t ADD x INT AUTO_INCREMENT UNIQUE, LOCK=NONE;
= error 1846 0A000: LOCK=NONE is not supported. Reason: Adding an auto-increment column requires a lock. Try LOCK=SHARED.
ALTER TABLE t ADD x INT DEFAULT (a + 1), ALGORITHM=INPLACE;
= error 1845 0A000: ALGORITHM=INPLACE is not supported for this operation. Try ALGORITHM=COPY.
ALTER TABLE t ADD x INT DEFAULT (a + 1), LOCK=NONE;
= error 1845 0A000: LOCK=NONE is not supported for this operation. Try LOCK=SHARED.
ALTER TABLE t ADD CHECK (a > 0), ALGORITHM=INPLACE;
= error 1845 0A000: ALGORITHM=INPLACE is not supported for this operation. Try ALGORITHM=COPY.
ALTER TABLE t ADD CHECK (a > 0), LOCK=NONE;
= error 1846 0A000: LOCK=NONE is not supported. Reason: COPY algorithm requires a lock. Try LOCK=SHARED.
ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES p (id), ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Adding foreign keys needs foreign_key_checks=OFF. Try ALGORITHM=COPY.
ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES p (id), LOCK=NONE;
= error 1846 0A000: LOCK=NONE is not supported. Reason: Adding foreign keys needs foreign_key_checks=OFF. Try LOCK=SHARED.
CREATE TEMPORARY TABLE tt (a INT);
= rows 0
INSERT INTO tt VALUES (1);
= rows 1
ALTER TABLE tt ADD b INT DEFAULT 2, ALGORITHM=INSTANT;
= error 1845 0A000: ALGORITHM=INSTANT is not supported for this operation. Try ALGORITHM=COPY.
ALTER TABLE tt ADD b INT DEFAULT 2 FIRST, LOCK=NONE;
= rows 1
SELECT * FROM tt;
= b | a
= 2 | 1
# Functional indexes keep their hidden columns when other columns come and go.
CREATE TABLE g (id INT PRIMARY KEY, a INT, b INT, v INT AS (a * 2), KEY plus ((a + 1)), KEY twice ((b * 2)));
= rows 0
INSERT INTO g (id, a, b) VALUES (1, 5, 6);
= rows 1
ALTER TABLE g DROP INDEX plus, LOCK=NONE;
= rows 0
ALTER TABLE g DROP v;
= rows 0
ALTER TABLE g ADD c INT DEFAULT 3 FIRST;
= rows 0
INSERT INTO g (id, a, b) VALUES (2, 7, 6);
= rows 1
SELECT * FROM g FORCE INDEX (twice) WHERE b * 2 = 12 ORDER BY id;
= c | id | a | b
= 3 | 1 | 5 | 6
= 3 | 2 | 7 | 6
