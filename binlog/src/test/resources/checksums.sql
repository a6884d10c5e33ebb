# CHECKSUM TABLE gives MySQL's value for each type, with and without NULL.
SET time_zone = '+02:00';
= rows 0
CREATE TABLE t0 (id INT PRIMARY KEY, v TINYINT NULL, z INT NOT NULL);
= rows 0
INSERT INTO t0 VALUES (0, -3, 7), (1, 127, 7), (2, NULL, 7);
= rows 3
CREATE TABLE t1 (id INT PRIMARY KEY, v SMALLINT UNSIGNED NULL, z INT NOT NULL);
= rows 0
INSERT INTO t1 VALUES (0, 65535, 7), (1, NULL, 7);
= rows 2
CREATE TABLE t2 (id INT PRIMARY KEY, v MEDIUMINT NULL, z INT NOT NULL);
= rows 0
INSERT INTO t2 VALUES (0, -70000, 7), (1, NULL, 7);
= rows 2
CREATE TABLE t3 (id INT PRIMARY KEY, v INT NULL, z INT NOT NULL);
= rows 0
INSERT INTO t3 VALUES (0, 1, 7), (1, -2, 7), (2, NULL, 7);
= rows 3
CREATE TABLE t4 (id INT PRIMARY KEY, v BIGINT UNSIGNED NULL, z INT NOT NULL);
= rows 0
INSERT INTO t4 VALUES (0, 18446744073709551615, 7), (1, NULL, 7);
= rows 2
CREATE TABLE t5 (id INT PRIMARY KEY, v DECIMAL(20,6) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t5 VALUES (0, -12345678901.5, 7), (1, 0.25, 7), (2, NULL, 7);
= rows 3
CREATE TABLE t6 (id INT PRIMARY KEY, v FLOAT NULL, z INT NOT NULL);
= rows 0
INSERT INTO t6 VALUES (0, 1.5, 7), (1, NULL, 7);
= rows 2
CREATE TABLE t7 (id INT PRIMARY KEY, v DOUBLE NULL, z INT NOT NULL);
= rows 0
INSERT INTO t7 VALUES (0, -2e100, 7), (1, NULL, 7);
= rows 2
CREATE TABLE t8 (id INT PRIMARY KEY, v BIT(11) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t8 VALUES (0, 1027, 7), (1, NULL, 7);
= rows 2
CREATE TABLE t9 (id INT PRIMARY KEY, v YEAR NULL, z INT NOT NULL);
= rows 0
INSERT INTO t9 VALUES (0, 2024, 7), (1, 0, 7), (2, NULL, 7);
= rows 3
CREATE TABLE t10 (id INT PRIMARY KEY, v DATE NULL, z INT NOT NULL);
= rows 0
INSERT INTO t10 VALUES (0, '2024-02-29', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t11 (id INT PRIMARY KEY, v TIME(3) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t11 VALUES (0, '-01:02:03.004', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t12 (id INT PRIMARY KEY, v DATETIME(6) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t12 VALUES (0, '2024-02-29 13:14:15.123456', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t13 (id INT PRIMARY KEY, v TIMESTAMP(2) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t13 VALUES (0, '2024-02-29 13:14:15.5', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t14 (id INT PRIMARY KEY, v CHAR(5) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t14 VALUES (0, 'é b', 7), (1, '', 7), (2, NULL, 7);
= rows 3
CREATE TABLE t15 (id INT PRIMARY KEY, v CHAR(3) CHARSET latin1 NULL, z INT NOT NULL);
= rows 0
INSERT INTO t15 VALUES (0, 'é', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t16 (id INT PRIMARY KEY, v CHAR(3) CHARSET utf16 NULL, z INT NOT NULL);
= rows 0
INSERT INTO t16 VALUES (0, 'é', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t17 (id INT PRIMARY KEY, v BINARY(4) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t17 VALUES (0, x'0100', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t18 (id INT PRIMARY KEY, v VARCHAR(10) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t18 VALUES (0, 'né ', 7), (1, '', 7), (2, NULL, 7);
= rows 3
CREATE TABLE t19 (id INT PRIMARY KEY, v VARBINARY(300) NULL, z INT NOT NULL);
= rows 0
INSERT INTO t19 VALUES (0, x'00ff', 7), (1, '', 7), (2, NULL, 7);
= rows 3
CREATE TABLE t20 (id INT PRIMARY KEY, v TEXT NULL, z INT NOT NULL);
= rows 0
INSERT INTO t20 VALUES (0, 'text', 7), (1, '', 7), (2, NULL, 7);
= rows 3
CREATE TABLE t21 (id INT PRIMARY KEY, v LONGBLOB NULL, z INT NOT NULL);
= rows 0
INSERT INTO t21 VALUES (0, 'b', 7), (1, '', 7), (2, NULL, 7);
= rows 3
CREATE TABLE t22 (id INT PRIMARY KEY, v ENUM('a','b') NULL, z INT NOT NULL);
= rows 0
INSERT INTO t22 VALUES (0, 'b', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t23 (id INT PRIMARY KEY, v SET('a','b','c') NULL, z INT NOT NULL);
= rows 0
INSERT INTO t23 VALUES (0, 'a,c', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t24 (id INT PRIMARY KEY, v JSON NULL, z INT NOT NULL);
= rows 0
INSERT INTO t24 VALUES (0, '{"b": [1, 2.5], "a": "é"}', 7), (1, NULL, 7);
= rows 2
CREATE TABLE t25 (id INT PRIMARY KEY, v POINT NULL, z INT NOT NULL);
= rows 0
INSERT INTO t25 VALUES (0, POINT(1, 2), 7), (1, NULL, 7);
= rows 2
CHECKSUM TABLE t0, t1, t2, t3, t4, t5, t6, t7, t8, t9, t10, t11, t12, t13, t14, t15, t16, t17, t18, t19, t20, t21, t22, t23, t24, t25;
= Table | Checksum
= checksums.t0 | 3561924386
= checksums.t1 | 2656125247
= checksums.t2 | 439895121
= checksums.t3 | 1240784635
= checksums.t4 | 1765008742
= checksums.t5 | 3476631449
= checksums.t6 | 846279975
= checksums.t7 | 3181600035
= checksums.t8 | 1809845689
= checksums.t9 | 3863891242
= checksums.t10 | 4292961048
= checksums.t11 | 1511056421
= checksums.t12 | 2005862791
= checksums.t13 | 1036883431
= checksums.t14 | 2038669209
= checksums.t15 | 2226855095
= checksums.t16 | 2353932004
= checksums.t17 | 950273594
= checksums.t18 | 261214023
= checksums.t19 | 1098210901
= checksums.t20 | 3261102645
= checksums.t21 | 3978241130
= checksums.t22 | 1771083806
= checksums.t23 | 3681643566
= checksums.t24 | 2248679962
= checksums.t25 | 3246298109
# A NULL holds the column's default, and the NULL bits depend on the row format.
CREATE TABLE defaults (a INT DEFAULT 5, b VARCHAR(5) DEFAULT 'x', c CHAR(2) DEFAULT 'y', d TIMESTAMP NULL DEFAULT '2020-01-01 00:00:00', e DATETIME DEFAULT NOW(), f INT DEFAULT (1 + 1), g ENUM('a', 'b') DEFAULT 'b');
= rows 0
INSERT INTO defaults VALUES (NULL, NULL, NULL, NULL, NULL, NULL, NULL);
= rows 1
CREATE TABLE seven (a INT, b INT, c INT, d INT, e INT, f INT, g INT);
= rows 0
INSERT INTO seven (a, g) VALUES (1, 2), (1, 2);
= rows 2
CREATE TABLE nine (a INT, b INT, c INT, d INT, e INT, f INT, g INT, h INT, i TEXT);
= rows 0
INSERT INTO nine (a, h) VALUES (1, 2);
= rows 1
CREATE TABLE dynamic (a INT NOT NULL) ROW_FORMAT = DYNAMIC;
= rows 0
INSERT INTO dynamic VALUES (1), (2);
= rows 2
CREATE TABLE computed (a INT, s INT AS (a + 1) STORED, v VARCHAR(9) AS (CONCAT(a, 'x')), h INT INVISIBLE, KEY ((a * 2)));
= rows 0
INSERT INTO computed (a) VALUES (1), (2);
= rows 2
CREATE TABLE parts (a INT PRIMARY KEY) PARTITION BY HASH (a) PARTITIONS 3;
= rows 0
INSERT INTO parts VALUES (1), (2), (3), (4);
= rows 4
CREATE TEMPORARY TABLE temp AS SELECT * FROM nine;
= rows 1
CREATE TABLE nothing (a INT);
= rows 0
CHECKSUM TABLE defaults, seven, nine, dynamic, computed, parts, temp, nothing EXTENDED;
= Table | Checksum
= checksums.defaults | 1874397972
= checksums.seven | 1867767088
= checksums.nine | 855242031
= checksums.dynamic | 625332240
= checksums.computed | 2370123777
= checksums.parts | 4251096915
= checksums.temp | 855242031
= checksums.nothing | 0
CHECKSUM TABLE seven QUICK;
= Table | Checksum
= checksums.seven | NULL
CREATE VIEW v AS SELECT 1 AS a;
= rows 0
CHECKSUM TABLE v, nope, no_such_database.t;
= Table | Checksum
= checksums.v | NULL
= checksums.nope | NULL
= no_such_database.t | NULL
= error 1347: 'checksums.v' is not BASE TABLE
= error 1146: Table 'checksums.nope' doesn't exist
= error 1049: Unknown database 'no_such_database'
