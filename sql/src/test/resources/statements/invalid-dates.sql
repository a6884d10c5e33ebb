# ALLOW_INVALID_DATES accepts the days 1 to 31 in every month, except in a TIMESTAMP.
SET sql_mode = 'TRADITIONAL,ALLOW_INVALID_DATES';
= rows 0
CREATE TABLE t (id INT PRIMARY KEY, d DATE DEFAULT '2023-06-31', dt DATETIME(2), ts TIMESTAMP NULL, KEY (d), KEY (dt));
= rows 0
INSERT INTO t (id, d, dt) VALUES (1, '2024-02-31', '2023-02-29 10:00:00.555'), (2, 20230431, 20230431101010), (3, '2024-03-01', '2024-03-01'), (4, '2024-02-29', '2024-02-31 10:00:00+01:00');
= rows 4
INSERT INTO t (id) VALUES (5);
= rows 1
INSERT INTO t (id, ts) VALUES (6, '2024-02-31');
= error 1292 22007: Incorrect datetime value: '2024-02-31' for column 'ts' at row 1
INSERT INTO t (id, d) VALUES (6, '2024-02-32');
= error 1292 22007: Incorrect date value: '2024-02-32' for column 'd' at row 1
INSERT INTO t (id, dt) VALUES (6, '2024-02-31 23:59:59.999');
= error 1292 22007: Incorrect datetime value: '2024-02-31 23:59:59.999' for column 'dt' at row 1
SELECT id, CONCAT(d) d, CONCAT(dt) dt FROM t ORDER BY t.d;
= id | d | dt
= 2 | 2023-04-31 | 2023-04-31 10:10:10.00
= 5 | 2023-06-31 | NULL
= 4 | 2024-02-29 | 2024-03-02 09:00:00.00
= 1 | 2024-02-31 | 2023-02-29 10:00:00.56
= 3 | 2024-03-01 | 2024-03-01 00:00:00.00
SELECT id FROM t WHERE d = '2024-02-31';
= id
= 1
SELECT id FROM t WHERE d = 20240231;
= id
= 1
SELECT id FROM t IGNORE INDEX (d) WHERE d = '2024-02-31';
= id
= 1
SELECT id FROM t WHERE d > '2024-02-29' AND d < '2024-03-01';
= id
= 1
SELECT id FROM t WHERE d BETWEEN '2024-02-01' AND '2024-02-31' ORDER BY id;
= id
= 1
= 4
SELECT id FROM t WHERE dt IN ('2023-04-31 10:10:10', '2024-02-30');
= id
= 2
SELECT CONCAT(CAST('2024-02-31' AS DATE)) a, CONCAT(DATE '2024-02-31') b, CONCAT(STR_TO_DATE('2024-02-31', '%Y-%m-%d')) c, '2024-02-31' + INTERVAL 1 DAY d, DAY('2024-02-31') e, TIME('2024-02-31 01:02:03') f;
= a | b | c | d | e | f
= 2024-02-31 | 2024-02-31 | 2024-02-31 | 2024-03-03 | 31 | NULL
= warning 1292: Truncated incorrect time value: '2024-02-31 01:02:03'
PREPARE s FROM 'UPDATE t SET d = ? WHERE d = ?';
= rows 0
SET @new = '2023-11-31', @old = '2023-04-31';
= rows 0
EXECUTE s USING @new, @old;
= rows 1
CREATE TABLE p (d DATE) PARTITION BY RANGE (TO_DAYS(d)) (PARTITION jan VALUES LESS THAN (TO_DAYS('2023-02-01')), PARTITION feb VALUES LESS THAN (TO_DAYS('2023-03-01')), PARTITION mar1 VALUES LESS THAN (TO_DAYS('2023-03-02')), PARTITION rest VALUES LESS THAN MAXVALUE);
= rows 0
INSERT INTO p VALUES ('2023-02-28'), ('2023-02-31'), ('2023-03-01');
= rows 3
SELECT CONCAT(d) d FROM p PARTITION (rest);
= d
= 2023-02-31
SELECT CONCAT(d) d FROM p WHERE d = '2023-02-31';
differs: MySQL prunes the partition of a matching row
= d
= 2023-02-31
SELECT CONCAT(d) d FROM p WHERE d < '2023-03-01' ORDER BY 1;
differs: MySQL prunes the partition of a matching row
= d
= 2023-02-28
= 2023-02-31
SELECT CONCAT(d) d FROM p WHERE d >= '2023-02-31' ORDER BY 1;
differs: MySQL prunes the partition of a matching row
= d
= 2023-02-31
= 2023-03-01

# Without the mode, such dates can be read but not written.
SET sql_mode = DEFAULT;
= rows 0
SELECT CONCAT(d + 0) a, CONCAT(d + INTERVAL 1 DAY) b, CONCAT(d + INTERVAL 1 MONTH) c, CONCAT(TO_DAYS(d)) e, CONCAT(DAYOFWEEK(d)) f, CONCAT(LAST_DAY(d)) g, CONCAT(DATEDIFF(d, '2024-01-01')) h, CONCAT(DATE_FORMAT(d, '%W %j %d')) i, CONCAT(UNIX_TIMESTAMP(d)) j, CONCAT(WEEK(d)) k, CONCAT(DAY(d)) l, CONCAT(CAST(d AS DATETIME)) m, CONCAT(ADDTIME(dt, '1:0:0')) n, CONCAT(DATE(dt)) o, CONCAT(TIME(dt)) p, CONCAT(YEARWEEK(d)) q, CONCAT(CAST(d AS CHAR)) r FROM t WHERE id = 1;
= a | b | c | e | f | g | h | i | j | k | l | m | n | o | p | q | r
= 20240231 | 2024-03-03 | 2024-03-31 | 739312 | 7 | 2024-02-29 | 61 | Saturday 062 31 | 0 | 8 | 31 | 2024-02-31 00:00:00 | 2023-03-01 11:00:00.56 | 2023-02-29 | 10:00:00.56 | 202408 | 2024-02-31
SELECT id FROM t WHERE dt = '2024-02-31';
= error 1525 HY000: Incorrect DATETIME value: '2024-02-31'
SELECT a.id FROM t a JOIN t b ON a.d = b.d ORDER BY 1;
= id
= 1
= 2
= 3
= 4
= 5
INSERT INTO t (id) VALUES (6);
= error 1292 22007: Incorrect date value: '2023-06-31' for column 'd' at row 1
INSERT INTO t (id, d) SELECT 6, d FROM t WHERE id = 1;
= error 1292 22007: Incorrect date value: '2024-02-31' for column 'd' at row 1
UPDATE t SET ts = '2020-01-01' WHERE id = 1;
= rows 1
ALTER TABLE t ADD x INT;
differs: ALTER TABLE does not check an unchanged default again
= rows 0
SELECT CONCAT(d) d, COUNT(*) c FROM t GROUP BY t.d ORDER BY t.d;
= d | c
= 2023-06-31 | 1
= 2023-11-31 | 1
= 2024-02-29 | 1
= 2024-02-31 | 1
= 2024-03-01 | 1
