-- One command per line. ProxyTest compares the results through the proxy with those of the primary.
DROP DATABASE IF EXISTS script
CREATE DATABASE script
USE script
CREATE TABLE a (id INT PRIMARY KEY AUTO_INCREMENT, v VARCHAR(5), UNIQUE (v))
INSERT INTO a (v) VALUES ('x'), ('y'), ('z')
SELECT ROW_COUNT(), LAST_INSERT_ID(), DATABASE(), USER(), CURRENT_USER()
SELECT ROW_COUNT(), @@last_insert_id, @@identity
SELECT LAST_INSERT_ID(40)
INSERT INTO a VALUES (LAST_INSERT_ID(), 'l')
SELECT SQL_CALC_FOUND_ROWS * FROM a ORDER BY id LIMIT 1
SET @found = FOUND_ROWS()
SELECT @found

-- Diagnostics
SELECT 1 / 0, CAST('x' AS SIGNED)
SHOW WARNINGS
INSERT IGNORE INTO a (v) VALUES ('x')
SELECT @@warning_count
SELECT * FROM missing
SHOW ERRORS
GET DIAGNOSTICS CONDITION 1 @state = RETURNED_SQLSTATE
SELECT @state

-- Variables of every type, assigned on either side
SET @i = 1, @d = 1.50, @f = 1e3, @s = _latin1'é' COLLATE latin1_bin, @b = x'00ff', @n = NULL
SELECT @i, @d, @f, @s, COLLATION(@s), HEX(@b), @n
SELECT @i := @i + 1, @day := DATE '2020-02-29', @u := 18446744073709551615, @j := JSON_ARRAY(1)
SELECT v INTO @v FROM a WHERE id = 2
DO @i := @i + 1
SELECT /* on the primary */ @i, @day, @u, @j, @v, IS_FREE_LOCK('none')
SET time_zone = '+05:30', sql_mode = 'ANSI', div_precision_increment = 2, timestamp = 86400
SELECT NOW(), 1 / 3, 'a' || 'b', "v" FROM a WHERE id = 1
SET sql_mode = DEFAULT, timestamp = DEFAULT, sql_select_limit = 2
SELECT id FROM a ORDER BY id
SET sql_select_limit = DEFAULT, NAMES utf8mb4 COLLATE utf8mb4_bin
SELECT 'a' = 'A', @@read_only, @@global.read_only
SET GLOBAL group_concat_max_len = 777
SELECT @@global.group_concat_max_len
SET GLOBAL group_concat_max_len = DEFAULT

-- Temporary tables hide permanent ones
CREATE TEMPORARY TABLE a (id INT PRIMARY KEY AUTO_INCREMENT)
INSERT INTO a VALUES (NULL), (NULL)
SELECT * FROM a
DROP TEMPORARY TABLE a
SELECT COUNT(*) FROM a

-- Statements that look like reads
CREATE FUNCTION more() RETURNS INT BEGIN INSERT INTO a (v) VALUES (NULL); RETURN 1; END
CREATE VIEW hidden AS SELECT more() AS m, GET_LOCK('view', 0) AS l
SELECT @i := @i + 1, more()
SELECT * FROM hidden
SELECT @i, RELEASE_ALL_LOCKS(), COUNT(*) FROM a
WITH c AS (SELECT 1 AS id) UPDATE a JOIN c USING (id) SET v = 'with'
SELECT v FROM a WHERE id = 1 FOR UPDATE
SELECT v FROM a WHERE id = 1 FOR SHARE
SELECT 1; INSERT INTO a (v) VALUES ('m'); SELECT ROW_COUNT(), @i := @i + 1; SELECT * FROM missing
SELECT @i := @i + 1; SELECT more(); SELECT @i
PREPARE p FROM 'SELECT v FROM a WHERE id = ?'
SET @id = 2
EXECUTE p USING @id

-- Locks and XA
LOCK TABLES a READ
SELECT COUNT(*) FROM shop.t
UNLOCK TABLES
XA START 'x'
INSERT INTO a (v) VALUES ('xa')
SELECT COUNT(*) FROM a WHERE v = 'xa'
XA END 'x'
XA PREPARE 'x'
SELECT COUNT(*) FROM a WHERE v = 'xa'
XA RECOVER
XA COMMIT 'x'
SELECT COUNT(*) FROM a WHERE v = 'xa'

-- Read-only transactions, and the ways to leave them
SET TRANSACTION READ ONLY
SELECT COUNT(*) FROM a
INSERT INTO a (v) VALUES ('next')
START TRANSACTION READ ONLY
INSERT INTO a (v) VALUES ('ro')
SELECT more()
SET @inside = 5
EXECUTE p USING @id
SHOW TABLES
SELECT GET_LOCK('ro', 0); SELECT @inside; SELECT RELEASE_LOCK('ro')
DELETE FROM a
XA START 'inside'
COMMIT; INSERT INTO a (v) VALUES ('after')
START TRANSACTION READ ONLY
CREATE TABLE b (id INT)
INSERT INTO b VALUES (@inside)
START TRANSACTION READ ONLY
BEGIN
INSERT INTO b VALUES (2)
ROLLBACK
START TRANSACTION READ ONLY
COMMIT AND CHAIN
INSERT INTO b VALUES (3)
SET autocommit = 0
COMMIT; SELECT * FROM b; INSERT INTO b VALUES (4)
SET autocommit = 1
SELECT * FROM b
DROP DATABASE script
SELECT DATABASE()
