# Views: definitions, metadata, changes through views, and CHECK OPTION.
CREATE TABLE t (id INT PRIMARY KEY AUTO_INCREMENT, n INT DEFAULT 7, s VARCHAR(9) NOT NULL DEFAULT 'x');
= rows 0
CREATE TABLE u (id INT, m INT);
= rows 0
INSERT INTO t VALUES (1,1,'a'), (2,5,'b'), (3,20,'c');
= rows 3, key 3
INSERT INTO u VALUES (1,10), (2,20), (9,90);
= rows 3
CREATE DEFINER = root@localhost VIEW low AS SELECT * FROM t WHERE n < 10;
= rows 0
ALTER TABLE t ADD extra INT;
= rows 0
SELECT * FROM low ORDER BY queries_views.low.id;
= id | n | s
= 1 | 1 | a
= 2 | 5 | b
/*!50001 CREATE ALGORITHM=MERGE */ /*!50013 DEFINER=`root`@`localhost` SQL SECURITY INVOKER */ /*!50001 VIEW pos (k, v) AS SELECT id, n FROM low WHERE n > 0 */ /*!50002 WITH LOCAL CHECK OPTION */;
= rows 0
SHOW CREATE VIEW pos;
= View | Create View | character_set_client | collation_connection
= pos | CREATE ALGORITHM=MERGE DEFINER=`root`@`localhost` SQL SECURITY INVOKER VIEW `pos` (`k`,`v`) AS select `low`.`id` AS `id`,`low`.`n` AS `n` from `low` where (`low`.`n` > 0) WITH LOCAL CHECK OPTION | utf8mb4 | utf8mb4_0900_ai_ci
SHOW CREATE TABLE low;
= View | Create View | character_set_client | collation_connection
= low | CREATE ALGORITHM=UNDEFINED DEFINER=`root`@`localhost` SQL SECURITY DEFINER VIEW `low` AS select `t`.`id` AS `id`,`t`.`n` AS `n`,`t`.`s` AS `s` from `t` where (`t`.`n` < 10) | utf8mb4 | utf8mb4_0900_ai_ci
DESCRIBE low;
= Field | Type | Null | Key | Default | Extra
= id | int | NO |  | 0 | 
= n | int | YES |  | 7 | 
= s | varchar(9) | NO |  | x | 
INSERT INTO pos VALUES (4, 50);
= rows 1, key 4
INSERT INTO pos VALUES (5, 1), (6, NULL);
= error 1369 HY000: CHECK OPTION failed 'queries_views.pos'
ALTER VIEW pos (k, v) AS SELECT id, n FROM low WHERE n > 0 WITH CHECK OPTION;
= rows 0
INSERT IGNORE INTO pos VALUES (5, 50), (6, DEFAULT);
= rows 1, key 6
= warning 1369: CHECK OPTION failed 'queries_views.pos'
INSERT INTO pos VALUES (6, 1) ON DUPLICATE KEY UPDATE v = v + VALUES(v);
= rows 2, key 6
= warning 1287: 'VALUES function' is deprecated and will be removed in a future release. Please use an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col instead
INSERT INTO pos SELECT 6, 4 ON DUPLICATE KEY UPDATE v = v + 4;
= error 1369 HY000: CHECK OPTION failed 'queries_views.pos'
REPLACE INTO pos (v, k) VALUES (3, 6);
= rows 2, key 6
UPDATE pos SET v = v + 5;
= error 1369 HY000: CHECK OPTION failed 'queries_views.pos'
UPDATE pos p SET p.v = v + 1, v = v * 2 WHERE EXISTS (SELECT 1 FROM u WHERE u.id = k) ORDER BY k LIMIT 1;
= rows 1
DELETE FROM pos WHERE k > 2;
= rows 1
SELECT * FROM t;
= id | n | s | extra
= 1 | 4 | a | NULL
= 2 | 5 | b | NULL
= 3 | 20 | c | NULL
= 4 | 50 | x | NULL
CREATE VIEW calc AS SELECT id, n, n * 2 twice, 1 one, (SELECT MIN(m) FROM u) m FROM t;
= rows 0
UPDATE calc SET n = twice WHERE id = m - 9;
= rows 1
UPDATE calc SET twice = 1;
= error 1348 HY000: Column 'twice' is not updatable
INSERT INTO calc (n) VALUES (1);
= error 1471 HY000: The target table calc of the INSERT is not insertable-into
SELECT u.id, one, twice FROM u LEFT JOIN calc USING (id) ORDER BY 1;
= id | one | twice
= 1 | 1 | 16
= 2 | 1 | 10
= 9 | NULL | NULL
UPDATE u LEFT JOIN pos ON k = id SET m = 0 WHERE k IS NULL;
= rows 1
CREATE VIEW j AS SELECT t.id, n, u.id uid, m FROM t JOIN u USING (id) WHERE m < 50 WITH CHECK OPTION;
= rows 0
UPDATE j SET m = m + n;
= rows 2
UPDATE j SET m = 50;
= error 1369 HY000: CHECK OPTION failed 'queries_views.j'
UPDATE j SET uid = 8;
= error 1369 HY000: CHECK OPTION failed 'queries_views.j'
UPDATE j SET m = 1, n = 1;
= error 1393 HY000: Can not modify more than one base table through a join view 'queries_views.j'
DELETE FROM j;
= error 1395 HY000: Can not delete from join view 'queries_views.j'
INSERT INTO j VALUES (1, 1, 1, 1);
= error 1394 HY000: Can not insert into join view 'queries_views.j' without fields list
CREATE OR REPLACE VIEW j AS SELECT t.id, n, u.id uid, m FROM t NATURAL JOIN u;
= rows 0
INSERT INTO j (m, uid) VALUES (33, 3);
= rows 1
DELETE low FROM u JOIN low USING (id) WHERE m > 20;
= rows 1
SELECT * FROM j ORDER BY id;
= id | n | uid | m
= 1 | 8 | 1 | 18
= 3 | 20 | 3 | 33
CREATE ALGORITHM = MERGE VIEW total AS SELECT s, COUNT(*), SUM(n) x FROM t GROUP BY s HAVING x > 8 ORDER BY x DESC LIMIT 5;
= rows 0
= warning 1354: View merge algorithm can't be used here for now (assumed undefined algorithm)
SELECT * FROM total;
= s | COUNT(*) | x
= x | 1 | 50
= c | 1 | 20
UPDATE total SET s = 'a';
= error 1288 HY000: The target table total of the UPDATE is not updatable
INSERT INTO total VALUES (1, 1, 1);
= error 1471 HY000: The target table total of the INSERT is not insertable-into
SELECT TABLE_NAME, VIEW_DEFINITION, CHECK_OPTION, IS_UPDATABLE, SECURITY_TYPE FROM information_schema.VIEWS WHERE TABLE_SCHEMA = DATABASE() ORDER BY 1;
= TABLE_NAME | VIEW_DEFINITION | CHECK_OPTION | IS_UPDATABLE | SECURITY_TYPE
= calc | select `queries_views`.`t`.`id` AS `id`,`queries_views`.`t`.`n` AS `n`,(`queries_views`.`t`.`n` * 2) AS `twice`,1 AS `one`,(select min(`queries_views`.`u`.`m`) from `queries_views`.`u`) AS `m` from `queries_views`.`t` | NONE | YES | DEFINER
= j | select `queries_views`.`t`.`id` AS `id`,`queries_views`.`t`.`n` AS `n`,`queries_views`.`u`.`id` AS `uid`,`queries_views`.`u`.`m` AS `m` from (`queries_views`.`t` join `queries_views`.`u` on((`queries_views`.`t`.`id` = `queries_views`.`u`.`id`))) | NONE | YES | DEFINER
= low | select `queries_views`.`t`.`id` AS `id`,`queries_views`.`t`.`n` AS `n`,`queries_views`.`t`.`s` AS `s` from `queries_views`.`t` where (`queries_views`.`t`.`n` < 10) | NONE | YES | DEFINER
= pos | select `queries_views`.`low`.`id` AS `id`,`queries_views`.`low`.`n` AS `n` from `queries_views`.`low` where (`queries_views`.`low`.`n` > 0) | CASCADED | YES | INVOKER
= total | select `queries_views`.`t`.`s` AS `s`,count(0) AS `COUNT(*)`,sum(`queries_views`.`t`.`n`) AS `x` from `queries_views`.`t` group by `queries_views`.`t`.`s` having (`x` > 8) order by `x` desc limit 5 | NONE | NO | DEFINER
SELECT TABLE_TYPE, ENGINE, TABLE_COMMENT FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'j';
= TABLE_TYPE | ENGINE | TABLE_COMMENT
= VIEW | NULL | VIEW
SELECT COLUMN_NAME, COLUMN_TYPE, IS_NULLABLE FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'total' ORDER BY ORDINAL_POSITION;
= COLUMN_NAME | COLUMN_TYPE | IS_NULLABLE
= s | varchar(9) | NO
= COUNT(*) | bigint | NO
= x | decimal(32,0) | YES
SHOW FULL TABLES;
= Tables_in_queries_views | Table_type
= calc | VIEW
= j | VIEW
= low | VIEW
= pos | VIEW
= t | BASE TABLE
= total | VIEW
= u | BASE TABLE
LOCK TABLES j READ;
= rows 0
SELECT COUNT(*) FROM j;
= COUNT(*)
= 2
UNLOCK TABLES;
= rows 0
CREATE TEMPORARY TABLE t (id INT);
= rows 0
SELECT COUNT(*) FROM low;
= COUNT(*)
= 1
CREATE VIEW bad AS SELECT * FROM t;
= error 1352 HY000: View's SELECT refers to a temporary table 't'
DROP TEMPORARY TABLE t;
= rows 0
CREATE VIEW bad AS SELECT id, id FROM t;
= error 1060 42S21: Duplicate column name 'id'
CREATE VIEW bad (a, b) AS SELECT 1;
= error 1353 HY000: In definition of view, derived table or common table expression, SELECT list and column names list have different column counts
CREATE VIEW bad AS SELECT @a;
= error 1351 HY000: View's SELECT contains a variable or parameter
CREATE VIEW bad AS SELECT DISTINCT n FROM t WITH CHECK OPTION;
= error 1368 HY000: CHECK OPTION on non-updatable view 'queries_views.bad'
CREATE VIEW nowhere.bad AS SELECT 1;
= error 1049 42000: Unknown database 'nowhere'
CREATE VIEW t AS SELECT 1;
= error 1050 42S01: Table 't' already exists
CREATE TABLE low (a INT);
= error 1050 42S01: Table 'low' already exists
CREATE OR REPLACE VIEW low AS SELECT * FROM low;
= error 1146 42S02: Table 'queries_views.low' doesn't exist
ALTER TABLE low ADD c INT;
= error 1347 HY000: 'queries_views.low' is not BASE TABLE
DROP TABLE low;
= error 1051 42S02: Unknown table 'queries_views.low'
DROP VIEW t;
= error 1347 HY000: 'queries_views.t' is not VIEW
DROP VIEW IF EXISTS t;
= error 1347 HY000: 'queries_views.t' is not VIEW
DROP VIEW j, absent;
= error 1051 42S02: Unknown table 'queries_views.absent'
DROP VIEW IF EXISTS j, absent;
= rows 0
= note 1051: Unknown table 'queries_views.absent'
DROP TABLE u;
= rows 0
SELECT * FROM calc;
= error 1356 HY000: View 'queries_views.calc' references invalid table(s) or column(s) or function(s) or definer/invoker of view lack rights to use them
RENAME TABLE low TO old, pos TO low;
= rows 0
SELECT * FROM low;
= error 1462 HY000: `queries_views`.`low` contains view recursion
SELECT * FROM old FOR UPDATE;
= id | n | s
= 1 | 8 | a
