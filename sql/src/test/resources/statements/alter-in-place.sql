# Another collation or a compatible character set needs no copy, unless the column is indexed.
CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR(6) CHARSET utf8mb3, c CHAR(4), x TEXT, k VARCHAR(6), KEY (k));
= rows 0
= warning 1287: 'utf8mb3' is deprecated and will be removed in a future release. Please use utf8mb4 instead
INSERT INTO t VALUES (1, 'é', 'a', 'é', 'k'), (2, NULL, 'A', NULL, 'K');
= rows 2
ALTER TABLE t MODIFY v VARCHAR(9) CHARSET utf8mb4, MODIFY c CHAR(4) COLLATE utf8mb4_bin, ALGORITHM=INPLACE;
= rows 0
SELECT id, HEX(v) FROM t WHERE c = 'a';
= id | HEX(v)
= 1 | C3A9
ALTER TABLE t MODIFY v VARBINARY(36), MODIFY x BLOB, ALGORITHM=INPLACE, LOCK=NONE;
= rows 0
SELECT id, HEX(v), HEX(x) FROM t ORDER BY id;
= id | HEX(v) | HEX(x)
= 1 | C3A9 | C3A9
= 2 | NULL | NULL
ALTER TABLE t MODIFY x TEXT, ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Cannot change column type INPLACE. Try ALGORITHM=COPY.
ALTER TABLE t MODIFY c CHAR(4) CHARSET latin1, ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Cannot change column type INPLACE. Try ALGORITHM=COPY.
ALTER TABLE t MODIFY k VARCHAR(6) COLLATE utf8mb4_bin, ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Cannot change column type INPLACE. Try ALGORITHM=COPY.
ALTER TABLE t MODIFY k VARCHAR(6) COLLATE utf8mb4_bin, DROP KEY k, ALGORITHM=INPLACE;
= rows 0
ALTER TABLE t MODIFY k VARBINARY(6), ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Cannot change column type INPLACE. Try ALGORITHM=COPY.
ALTER TABLE t MODIFY k VARCHAR(64);
= rows 2
# The members of an ENUM or SET must keep their bytes.
CREATE TABLE m (id INT PRIMARY KEY, s SET('a','b') UNIQUE, e ENUM('a','é'));
= rows 0
INSERT INTO m VALUES (1, 'a,b', 'é'), (2, 'b', 'a');
= rows 2
ALTER TABLE m MODIFY e ENUM('a','é') CHARSET latin1, ALGORITHM=INPLACE;
= error 1846 0A000: ALGORITHM=INPLACE is not supported. Reason: Cannot change column type INPLACE. Try ALGORITHM=COPY.
ALTER TABLE m DROP e, CONVERT TO CHARACTER SET latin1, ALGORITHM=INPLACE;
= rows 0
SELECT id, COLLATION(s) FROM m WHERE s = 'a,b';
= id | COLLATION(s)
= 1 | latin1_swedish_ci
# A primary key that is dropped and added unchanged needs no work.
CREATE TABLE p (a INT PRIMARY KEY, b INT NOT NULL, KEY (b));
= rows 0
INSERT INTO p VALUES (1, 20), (2, 10);
= rows 2
ALTER TABLE p DROP PRIMARY KEY, ADD PRIMARY KEY (a), ALGORITHM=INSTANT;
= rows 0
INSERT INTO p VALUES (1, 30);
= error 1062 23000: Duplicate entry '1' for key 'p.PRIMARY'
SELECT a FROM p WHERE b = 10;
= a
= 2
ALTER TABLE p DROP PRIMARY KEY, ADD PRIMARY KEY (a DESC);
= rows 0
SELECT a FROM p FORCE INDEX (PRIMARY) WHERE a > 0;
= a
= 2
= 1
ALTER TABLE p DROP PRIMARY KEY, ADD PRIMARY KEY (b), ALGORITHM=INPLACE;
= rows 0
INSERT INTO p VALUES (1, 30);
= rows 1
ALTER TABLE p DROP PRIMARY KEY;
= rows 3
INSERT INTO p VALUES (1, 30);
= rows 1
SELECT * FROM p ORDER BY a, b;
= a | b
= 1 | 20
= 1 | 30
= 1 | 30
= 2 | 10
# A date or time becomes its number in a BIT column.
CREATE TABLE b (t TIME, f TIME(1), d DATE, s DATETIME);
= rows 0
INSERT INTO b VALUES ('10:20:30', '00:00:01.6', '2024-01-31', '2024-01-31 10:20:30');
= rows 1
ALTER TABLE b MODIFY t BIT(64), MODIFY f BIT(7), MODIFY d BIT(64), MODIFY s BIT(64);
= rows 1
SELECT t + 0, f + 0, d + 0, s + 0 FROM b;
= t + 0 | f + 0 | d + 0 | s + 0
= 102030 | 2 | 20240131 | 20240131102030
