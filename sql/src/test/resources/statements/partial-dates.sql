# Dates with a zero month or day. The driver cannot decode them in binary rows, so CONCAT
# turns them into text.
CREATE TABLE t (id INT PRIMARY KEY, d DATE, t DATETIME(1), ts TIMESTAMP NULL, KEY (d), KEY (t DESC), KEY (ts));
= rows 0
INSERT INTO t (id, d) VALUES (1, '2020-00-00');
= error 1292 22007: Incorrect date value: '2020-00-00' for column 'd' at row 1
SET sql_mode = 'STRICT_ALL_TABLES';
= rows 0
= warning 3135: 'NO_ZERO_DATE', 'NO_ZERO_IN_DATE' and 'ERROR_FOR_DIVISION_BY_ZERO' sql modes should be used with strict mode. They will be merged with strict mode in a future release.
INSERT INTO t VALUES (1, '2020-00-00', '2020-00-00 10:00:00', '2020-01-01'), (2, '2020-02-00', '2020-02-00 01:02:03.4', '2020-01-31 23:59:59'), (3, '2020-00-31', '2020-00-31', '2020-02-01'), (4, '2020-01-31', '2020-01-31 23:59:59', NULL), (5, '2020-02-01', '2020-02-01', NULL), (6, '2019-12-31', '2019-12-31', NULL), (7, '0000-00-00', '0000-00-00', NULL), (8, '0000-03-00', '0000-00-07', NULL), (9, 20200200, 20200200010203, NULL);
= rows 9
INSERT INTO t (id, ts) VALUES (10, '2020-01-00');
= error 1292 22007: Incorrect datetime value: '2020-01-00' for column 'ts' at row 1
INSERT INTO t (id, d) VALUES (10, '2020-02-30');
= error 1292 22007: Incorrect date value: '2020-02-30' for column 'd' at row 1
SELECT id, CONCAT(d) d, CONCAT(t) t FROM t ORDER BY t.d, id;
= id | d | t
= 7 | 0000-00-00 | 0000-00-00 00:00:00.0
= 8 | 0000-03-00 | 0000-00-07 00:00:00.0
= 6 | 2019-12-31 | 2019-12-31 00:00:00.0
= 1 | 2020-00-00 | 2020-00-00 10:00:00.0
= 3 | 2020-00-31 | 2020-00-31 00:00:00.0
= 4 | 2020-01-31 | 2020-01-31 23:59:59.0
= 2 | 2020-02-00 | 2020-02-00 01:02:03.4
= 9 | 2020-02-00 | 2020-02-00 01:02:03.0
= 5 | 2020-02-01 | 2020-02-01 00:00:00.0
SELECT CONCAT(d) d FROM t FORCE INDEX (d) ORDER BY t.d DESC;
= d
= 2020-02-01
= 2020-02-00
= 2020-02-00
= 2020-01-31
= 2020-00-31
= 2020-00-00
= 2019-12-31
= 0000-03-00
= 0000-00-00
SELECT CONCAT(t) t FROM t FORCE INDEX (t) ORDER BY t.t;
= t
= 0000-00-00 00:00:00.0
= 0000-00-07 00:00:00.0
= 2019-12-31 00:00:00.0
= 2020-00-00 10:00:00.0
= 2020-00-31 00:00:00.0
= 2020-01-31 23:59:59.0
= 2020-02-00 01:02:03.0
= 2020-02-00 01:02:03.4
= 2020-02-01 00:00:00.0
SELECT CONCAT(MIN(d)), CONCAT(MAX(d)), CONCAT(MIN(t)), CONCAT(MAX(t)), COUNT(DISTINCT d) FROM t WHERE id IN (1, 2, 3, 6, 9);
= CONCAT(MIN(d)) | CONCAT(MAX(d)) | CONCAT(MIN(t)) | CONCAT(MAX(t)) | COUNT(DISTINCT d)
= 2019-12-31 | 2020-02-00 | 2019-12-31 00:00:00.0 | 2020-02-00 01:02:03.4 | 4
SELECT CONCAT(d), COUNT(*) FROM t GROUP BY d HAVING COUNT(*) > 1;
= CONCAT(d) | COUNT(*)
= 2020-02-00 | 2
SELECT id FROM t WHERE d = '2020-02-00' ORDER BY id;
= id
= 2
= 9
SELECT id FROM t WHERE d IN ('2020-00-31', 20200000) ORDER BY id;
= id
= 1
= 3
SELECT id FROM t FORCE INDEX (d) WHERE d > '2020-01-31 10:00:00' ORDER BY id;
= id
= 2
= 5
= 9
SELECT id FROM t FORCE INDEX (d) WHERE d BETWEEN '2020-00-01' AND '2020-02-00' ORDER BY id;
= id
= 2
= 3
= 4
= 9
SELECT id FROM t FORCE INDEX (d) WHERE d > 20200131 AND d < 20200201 ORDER BY id;
= id
= 2
= 9
SELECT id FROM t FORCE INDEX (t) WHERE t >= '2020-00-00 11:00:00' AND t < '2020-02-00 01:02:03.4' ORDER BY id;
= id
= 3
= 4
= 9
SELECT id FROM t FORCE INDEX (d) WHERE d > 20200031 AND d < 20200200;
= id
= 4
SELECT id FROM t FORCE INDEX (t) WHERE t = 20200200010203;
= id
= 9
SELECT a.id, b.id FROM t a STRAIGHT_JOIN t b FORCE INDEX (t) ON a.d = b.t ORDER BY 1, 2;
= id | id
= 3 | 3
= 5 | 5
= 6 | 6
= 7 | 7
SELECT a.id, b.id FROM t a STRAIGHT_JOIN t b FORCE INDEX (ts) ON b.ts < a.d WHERE a.id = 2 ORDER BY 2;
differs: MySQL warns when it looks the date up in the index
= id | id
= 2 | 1
= 2 | 2
SELECT YEAR(d) y, MONTH(d) m, DAY(d) x, QUARTER(d) q, LAST_DAY(d) l, MONTHNAME(d) n, d + 0 i, t + 0 f, EXTRACT(YEAR_MONTH FROM d) e, HOUR(t) h, TIME(t) c, CONCAT(DATE(t)) a, CONCAT(t) s FROM t WHERE id IN (1, 2) ORDER BY id;
differs: MySQL warns about LAST_DAY of a zero month
= y | m | x | q | l | n | i | f | e | h | c | a | s
= 2020 | 0 | 0 | 0 | NULL | NULL | 20200000 | 20200000100000.0 | 202000 | 10 | 10:00:00.0 | 2020-00-00 | 2020-00-00 10:00:00.0
= 2020 | 2 | 0 | 1 | 2020-02-29 | February | 20200200 | 20200200010203.4 | 202002 | 1 | 01:02:03.4 | 2020-02-00 | 2020-02-00 01:02:03.4
SELECT d + INTERVAL 1 DAY a, TO_DAYS(d) b, WEEK(d) c, DATEDIFF(d, d) e, DAYOFYEAR(d) f, DAYNAME(d) g, UNIX_TIMESTAMP(d) h, DATE_FORMAT(t, '%Y/%m/%d %T') i FROM t WHERE id = 2;
= a | b | c | e | f | g | h | i
= NULL | NULL | NULL | NULL | NULL | NULL | 0 | 2020/02/00 01:02:03
SELECT CONCAT_WS(', ', CAST('2020-03-00' AS DATE), CAST(20200000 AS DATETIME), DATE '2020-00-05', STR_TO_DATE('5/2020', '%m/%Y'), GREATEST(DATE '2020-02-00', DATE '2020-01-31')) a, JSON_ARRAY(DATE '2020-02-00') g;
= a | g
= 2020-03-00, 2020-00-00 00:00:00, 2020-00-05, 2020-05-00, 2020-02-00 | ["2020-02-00"]
SELECT id, RANK() OVER (ORDER BY d) r FROM t WHERE id < 7 ORDER BY id;
= id | r
= 1 | 2
= 2 | 5
= 3 | 3
= 4 | 4
= 5 | 6
= 6 | 1
CREATE TABLE parent (d DATE PRIMARY KEY, y INT AS (YEAR(d)) STORED);
= rows 0
CREATE TABLE child (d DATE DEFAULT '1999-00-00', FOREIGN KEY (d) REFERENCES parent (d) ON UPDATE CASCADE);
= rows 0
CREATE TRIGGER seen BEFORE INSERT ON child FOR EACH ROW SET @seen = NEW.d;
= rows 0
INSERT INTO parent (d) VALUES ('1999-00-00'), ('1999-01-00'), ('1999-01-01');
= rows 3
INSERT INTO parent (d) VALUES ('1999-01-00');
= error 1062 23000: Duplicate entry '1999-01-00' for key 'parent.PRIMARY'
INSERT INTO child VALUES ();
= rows 1
SELECT @seen;
= @seen
= 1999-00-00
UPDATE parent SET d = '2001-07-00' WHERE d = '1999-00-00';
= rows 1
ALTER TABLE child ADD e DATETIME NOT NULL DEFAULT '2002-00-00 01:00:00';
= rows 0
SELECT CONCAT(d), CONCAT(e), y FROM child JOIN parent USING (d);
= CONCAT(d) | CONCAT(e) | y
= 2001-07-00 | 2002-00-00 01:00:00 | 2001
ALTER TABLE t MODIFY d DATETIME, MODIFY t VARCHAR(30);
= rows 9
SELECT CONCAT(d), t FROM t WHERE d = '2020-02-00' ORDER BY id;
= CONCAT(d) | t
= 2020-02-00 00:00:00 | 2020-02-00 01:02:03.4
= 2020-02-00 00:00:00 | 2020-02-00 01:02:03.0
CREATE TEMPORARY TABLE scratch (d DATE PRIMARY KEY) SELECT d FROM parent;
= rows 3
SELECT CONCAT(d) FROM scratch WHERE d > '1999-00-00' ORDER BY d;
= CONCAT(d)
= 1999-01-00
= 1999-01-01
= 2001-07-00
SET sql_mode = DEFAULT;
= rows 0
SELECT CONCAT(d) FROM parent ORDER BY d;
= CONCAT(d)
= 1999-01-00
= 1999-01-01
= 2001-07-00
INSERT INTO scratch SELECT e FROM child;
= error 1292 22007: Incorrect date value: '2002-00-00 01:00:00' for column 'd' at row 1

# A column that is assigned to itself is not validated again.
SET sql_mode = '';
= rows 0
CREATE TABLE kept (id INT PRIMARY KEY, n INT, d DATE, copy DATE, ts TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP);
= rows 0
INSERT INTO kept VALUES (1, 0, '2020-00-00', NULL, 0);
= rows 1
SET sql_mode = DEFAULT;
= rows 0
UPDATE kept SET n = 1, d = d, ts = ts;
= rows 1
INSERT INTO kept (id) VALUES (1) ON DUPLICATE KEY UPDATE n = 2, d = d, ts = ts;
= rows 2
UPDATE kept STRAIGHT_JOIN (SELECT 1 AS id) one ON one.id = kept.id SET n = 3, d = d, ts = ts;
= rows 1
UPDATE kept SET copy = d;
= error 1292 22007: Incorrect date value: '2020-00-00' for column 'copy' at row 1
UPDATE kept SET n = n + 1, n = n, ts = ts;
= rows 1
SELECT n, CONCAT(d), CONCAT(ts) FROM kept;
= n | CONCAT(d) | CONCAT(ts)
= 4 | 2020-00-00 | 0000-00-00 00:00:00
