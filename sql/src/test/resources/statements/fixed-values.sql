# Values that are fixed for a statement, as keys and in filters.
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, n INT);
= rows 0
INSERT INTO t (n) VALUES (1), (2), (3), (4);
= rows 4, key 1
SELECT n FROM t WHERE id = LAST_INSERT_ID();
= n
= 1
INSERT INTO t (n) SELECT n + 4 FROM t WHERE id BETWEEN LAST_INSERT_ID() AND LAST_INSERT_ID() + 1;
= rows 2, key 5
SELECT n FROM t WHERE id = ROW_COUNT();
= n
= 2
SELECT n FROM t WHERE id = LAST_INSERT_ID();
= n
= 5
# A condition keeps the first value, with or without an index. The select list sees each change.
DO LAST_INSERT_ID(1);
= rows 0
SELECT id, LAST_INSERT_ID(id + 1) a, LAST_INSERT_ID() b FROM t WHERE id = LAST_INSERT_ID();
= id | a | b
= 1 | 2 | 2
SELECT id, LAST_INSERT_ID(id + 1) a, LAST_INSERT_ID() b FROM t WHERE n = LAST_INSERT_ID();
= id | a | b
= 2 | 3 | 3
SELECT id, LAST_INSERT_ID(id + 1) a FROM t WHERE n IN (LAST_INSERT_ID(), 77);
= id | a
= 3 | 4
SELECT id = LAST_INSERT_ID() a, LAST_INSERT_ID(id + 1) b FROM t WHERE id < 4;
= a | b
= 0 | 2
= 1 | 3
= 1 | 4
CREATE FUNCTION bump() RETURNS INT RETURN @v := @v + 1;
= rows 0
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SET @v = 1;
= rows 0
SELECT id, bump() b, @v FROM t WHERE n = @v;
= id | b | @v
= 1 | 2 | 2
# A variable that the statement assigns is read for each row, in any letter case.
SET @v = 4;
= rows 0
SELECT id, @V := id + 1 a FROM t WHERE id = @v;
= id | a
= 4 | 5
= 5 | 6
= 6 | 7
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SET @v = 3;
= rows 0
UPDATE t SET n = (@next := n + 10) WHERE id = @v;
= rows 1
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SELECT @next;
= @next
= 13
# An assignment as a key takes effect even if no row matches.
UPDATE t SET n = 0 WHERE id = (@missing := 99);
= rows 0
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SELECT n FROM t WHERE id = (@lowest := (SELECT MIN(id) FROM t));
= n
= 1
= warning 1287: Setting user variables within expressions is deprecated and will be removed in a future release. Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.
SELECT @missing, @lowest;
= @missing | @lowest
= 99 | 1
CREATE TABLE p (id INT) PARTITION BY HASH (id) PARTITIONS 4;
= rows 0
INSERT INTO p SELECT id FROM t;
= rows 6
SELECT id FROM p WHERE id = (SELECT MAX(id) FROM t) OR id = @v ORDER BY id;
= id
= 3
= 6
SELECT id FROM p WHERE id = (SELECT id FROM t);
= error 1242 21000: Subquery returns more than 1 row
SELECT id FROM p WHERE id = (SELECT id FROM t WHERE id < 0);
= id
SELECT id FROM p WHERE id IN (SELECT n FROM t) AND id < (SELECT 3) ORDER BY id;
= id
= 1
= 2
SELECT id FROM t WHERE EXISTS (SELECT 1 FROM p WHERE p.id = (SELECT t.n + 4)) ORDER BY id;
= id
= 1
= 2
SELECT id FROM t WHERE (SELECT MIN(id) FROM p) = 1 OR id = 2 ORDER BY id;
= id
= 1
= 2
= 3
= 4
= 5
= 6
SELECT id FROM t WHERE id > 0 OR (SELECT id FROM p) = 1 ORDER BY id;
= error 1242 21000: Subquery returns more than 1 row
# As a key or in a constant condition, a subquery runs first, unless an earlier constant decides.
SELECT id FROM t WHERE n > 0 OR (SELECT id FROM p) = 1;
= error 1242 21000: Subquery returns more than 1 row
SELECT id FROM t WHERE id > 0 OR id = (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) FROM t WHERE n < 0 AND id = (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) FROM t WHERE n < 0 AND (SELECT id FROM p) = 1;
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) FROM t WHERE n < 0 AND id IN (1, (SELECT id FROM p));
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) FROM t JOIN p USING (id) WHERE n < 0 AND t.id > (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT (SELECT COUNT(*) FROM t WHERE n < 0 AND id = (SELECT id FROM p)) c;
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM t WHERE 1 = 1 OR n = (SELECT id FROM p);
= c
= 6
SELECT COUNT(*) c FROM t WHERE IF(n > 0, 1, (SELECT id FROM p));
= c
= 6
SELECT COUNT(*) c FROM t WHERE n < 0 AND id = (SELECT MAX(id) + '1x' FROM p);
= c
= 0
= warning 1292: Truncated incorrect DOUBLE value: '1x'
SELECT COUNT(*) FROM p WHERE EXISTS (SELECT 1 FROM t WHERE t.id = p.id AND (n > 0 OR (SELECT id FROM p) = 1));
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM p WHERE id IN (SELECT id FROM t WHERE n > 0 OR (SELECT MAX(id) + '1x' FROM p) = 1);
= c
= 6
= warning 1292: Truncated incorrect DOUBLE value: '1x'
SELECT COUNT(*) c FROM t WHERE n > 0 OR n = (SELECT id FROM p);
= c
= 6
# Partitioning columns and indexed expressions count as keys.
CREATE TABLE k (id INT, n INT, e INT, g INT, twice INT AS (g * 2), KEY ((e + 1)), KEY (twice));
= rows 0
INSERT INTO k (id, n, e, g) VALUES (1, 1, 1, 1), (2, 2, 2, 2), (3, 3, 3, 3);
= rows 3
CREATE TABLE parts (id INT, r INT, h INT) PARTITION BY RANGE (r) SUBPARTITION BY HASH (h) SUBPARTITIONS 2 (PARTITION a VALUES LESS THAN (2), PARTITION b VALUES LESS THAN MAXVALUE);
= rows 0
INSERT INTO parts VALUES (1, 1, 1), (2, 2, 2), (3, 3, 3);
= rows 3
SELECT COUNT(*) c FROM parts WHERE id < 0 AND r = (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM parts WHERE id > 0 OR h > (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM k WHERE n < 0 AND e + 1 = (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM k WHERE n > 0 OR g * 2 > (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM (SELECT n, e + 1 x FROM k) d WHERE n < 0 AND x > (SELECT id FROM p);
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM k WHERE n > 0 OR e > (SELECT id FROM p);
= c
= 3
# EXISTS, and IN, ANY or ALL after a constant, run first and only once.
SELECT COUNT(*) c FROM k WHERE n < 0 AND EXISTS (SELECT 1 FROM p WHERE id + 0 = (SELECT x.id FROM p x WHERE x.id >= p.id));
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM k WHERE n > 0 OR NOT EXISTS (SELECT 1 FROM p WHERE id + 0 = (SELECT x.id FROM p x WHERE x.id >= p.id));
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM k WHERE n < 0 AND 1 IN (SELECT id FROM p WHERE id + 0 = (SELECT x.id FROM p x WHERE x.id >= p.id));
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM k WHERE n > 0 OR 1 > ALL (SELECT id FROM p WHERE id + 0 = (SELECT x.id FROM p x WHERE x.id >= p.id));
= error 1242 21000: Subquery returns more than 1 row
SELECT COUNT(*) c FROM k WHERE 1 = 1 OR 1 IN (SELECT id FROM p WHERE id + 0 = (SELECT x.id FROM p x WHERE x.id >= p.id));
= c
= 3
SELECT COUNT(*) c FROM k WHERE n > 0 AND EXISTS (SELECT 1 FROM parts WHERE id = 1 AND CONCAT(r, 'x') + 0 = 1);
= c
= 3
= warning 1292: Truncated incorrect DOUBLE value: '1x'
SELECT COUNT(*) c FROM k JOIN p ON p.id = k.id AND 1 IN (SELECT h FROM parts WHERE parts.id = 1 AND CONCAT(r, 'x') + 0 = 1);
= c
= 3
= warning 1292: Truncated incorrect DOUBLE value: '1x'
SELECT COUNT(*) c FROM k WHERE n > 0 AND 1 IN (SELECT h FROM parts WHERE id = 1 AND CONCAT(r, 'x') + 0 = 1);
= c
= 3
= warning 1292: Truncated incorrect DOUBLE value: '1x'
SELECT COUNT(*) c FROM k WHERE n > 1 OR 2 > ALL (SELECT h FROM parts WHERE id = 1 AND CONCAT(r, 'x') + 0 = 1);
= c
= 3
= warning 1292: Truncated incorrect DOUBLE value: '1x'
