# Indexes on the elements of JSON arrays.
CREATE TABLE t (id INT PRIMARY KEY, j JSON, KEY a ((CAST(j->'$.a' AS UNSIGNED ARRAY))), KEY b (id, (CAST(j->'$.b' AS CHAR(3) ARRAY))), UNIQUE KEY c ((CAST(j->'$.c' AS DECIMAL(5,2) ARRAY))), KEY d ((CAST(j->'$.d' AS DATE ARRAY))));
= rows 0
INSERT INTO t VALUES (1, '{"a": [1, 2, 2], "b": ["x", "X"], "c": [1, 1, 2.5], "d": ["2020-01-01"]}'), (2, '{"a": 2, "b": [], "c": []}'), (3, '{"a": [], "c": []}'), (4, NULL);
= rows 4
SELECT id FROM t WHERE 2 MEMBER OF (j->'$.a') ORDER BY id;
= id
= 1
= 2
SELECT id FROM t WHERE JSON_OVERLAPS(j->'$.a', '[1, 2, 9]') ORDER BY id;
= id
= 1
= 2
SELECT id FROM t WHERE JSON_CONTAINS(j->'$.a', '[2, 1]');
= id
= 1
SELECT id FROM t WHERE 'X' MEMBER OF (j->'$.b') AND id < 3;
= id
= 1
SELECT id FROM t WHERE CAST('2020-01-01' AS DATE) MEMBER OF (j->'$.d');
= id
= 1
INSERT INTO t VALUES (5, '{"a": [null]}');
= error 3903 22018: Invalid JSON value for CAST for functional index 'a'.
INSERT INTO t VALUES (5, '{"a": [[1]]}');
= error 3908 HY000: Cannot store an array or an object in a scalar key part of the index 'a'.
INSERT INTO t VALUES (5, '{"a": {}}');
= error 1235 42000: This version of PolarJ doesn't yet support 'CAST-ing JSON OBJECT type to array'
INSERT INTO t VALUES (5, '{"c": [7, 2.50]}') AS n ON DUPLICATE KEY UPDATE id = 10;
= rows 2
REPLACE INTO t VALUES (6, '{"c": [8, 1]}');
= rows 2
INSERT IGNORE INTO t VALUES (7, '{"c": [9]}');
= rows 1
SELECT id FROM t ORDER BY id;
= id
= 2
= 3
= 4
= 6
= 7
ALTER TABLE t DROP j;
= error 3837 HY000: Column 'j' has a functional index dependency and cannot be dropped or renamed.
ALTER TABLE t RENAME INDEX a TO e, ADD x INT FIRST, DROP INDEX d;
differs: MySQL copies a table that has a functional index to add a column
= rows 0
CREATE TABLE u (j JSON, t TEXT, KEY (t(3), (CAST(j AS BINARY(4) ARRAY))), KEY ((CAST(t AS TIME(2) ARRAY))), KEY ((CAST(j AS DECIMAL(5,2) ARRAY))), KEY ((CAST(j AS CHAR(9) ARRAY))), KEY ((CAST(j AS SIGNED ARRAY))));
= rows 0
SHOW CREATE TABLE u;
= Table | Create Table
= u | CREATE TABLE `u` (\n  `j` json DEFAULT NULL,\n  `t` text,\n  KEY `functional_index` (`t`(3),(cast(`j` as binary(4) array))),\n  KEY `functional_index_2` ((cast(`t` as time(2) array))),\n  KEY `functional_index_3` ((cast(`j` as decimal(5, 2) array))),\n  KEY `functional_index_4` ((cast(`j` as char(9) array))),\n  KEY `functional_index_5` ((cast(`j` as signed array)))\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT DISTINCT INDEX_TYPE FROM information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE();
= INDEX_TYPE
= BTREE
CREATE TABLE child (id INT, j JSON, KEY (id, (CAST(j AS SIGNED ARRAY))), FOREIGN KEY (id) REFERENCES t (id) ON DELETE CASCADE);
= rows 0
CREATE TRIGGER more BEFORE INSERT ON child FOR EACH ROW SET NEW.j = JSON_ARRAY_APPEND(NEW.j, '$', 5);
= rows 0
INSERT INTO child VALUES (2, '[]'), (3, '[1]');
= rows 2
DELETE FROM t WHERE 2 MEMBER OF (j->'$.a');
= rows 1
SELECT id FROM child WHERE 5 MEMBER OF (j);
= id
= 3
SELECT CAST('[1]' AS UNSIGNED ARRAY);
= error 1235 42000: This version of PolarJ doesn't yet support 'CAST(... AS ... ARRAY) outside of a functional index'
CREATE TABLE bad (j JSON, g JSON AS (CAST(j AS UNSIGNED ARRAY)));
= error 1235 42000: This version of PolarJ doesn't yet support 'CAST(... AS ... ARRAY) outside of a functional index'
CREATE TABLE bad (j JSON, KEY ((CAST(j AS UNSIGNED ARRAY) + 1)));
= error 1235 42000: This version of PolarJ doesn't yet support 'CAST(... AS ... ARRAY) outside of a functional index'
CREATE TABLE bad (j JSON, KEY ((CAST(j AS UNSIGNED ARRAY)), (CAST(j AS SIGNED ARRAY))));
= error 1235 42000: This version of PolarJ doesn't yet support 'more than one multi-valued key part per index'
CREATE TABLE bad (j JSON, KEY ((CAST(j AS UNSIGNED ARRAY)) DESC));
= error 1221 HY000: Incorrect usage of multi-valued index and explicit index order
CREATE TABLE bad (j JSON, PRIMARY KEY ((CAST(j AS UNSIGNED ARRAY))));
= error 3756 HY000: The primary key cannot be a functional index
CREATE TABLE bad (j JSON, KEY ((CAST(j AS DOUBLE ARRAY))));
= error 1235 42000: This version of PolarJ doesn't yet support 'CAST-ing data to array of DOUBLE'
CREATE TABLE bad (j JSON, KEY ((CAST(j AS CHAR ARRAY))));
= error 1235 42000: This version of PolarJ doesn't yet support 'CAST-ing data to array of char/binary BLOBs'
CREATE TABLE bad (j JSON, KEY ((CAST(j AS CHAR(5) CHARSET latin1 ARRAY))));
= error 1235 42000: This version of PolarJ doesn't yet support 'specifying charset for multi-valued index'
# Indexes on existing rows.
CREATE TABLE filled (id INT PRIMARY KEY, j JSON);
= rows 0
INSERT INTO filled VALUES (1, '[1, 2]'), (2, '[2, 3]'), (3, '[]'), (4, NULL), (5, '[null]');
= rows 5
ALTER TABLE filled ADD KEY k ((CAST(j AS UNSIGNED ARRAY)));
= error 3903 22018: Invalid JSON value for CAST for functional index 'k'.
DELETE FROM filled WHERE id = 5;
= rows 1
ALTER TABLE filled ADD KEY k ((CAST(j AS UNSIGNED ARRAY)));
= rows 0
ALTER TABLE filled MODIFY id BIGINT;
= rows 4
SELECT id FROM filled FORCE INDEX (k) WHERE 2 MEMBER OF (j) ORDER BY id;
= id
= 1
= 2
(SELECT COUNT(*) FROM filled WHERE 3 MEMBER OF (j) INTO @n);
= rows 1
SELECT @n;
= @n
= 1
