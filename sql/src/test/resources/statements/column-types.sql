# The types and flags of result columns. ColumnsOnMysqlTest compares them exactly.
CREATE TABLE t (id INT PRIMARY KEY AUTO_INCREMENT, n INT NOT NULL, y YEAR, z INT(5) ZEROFILL,
  stamp TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP, plain TIMESTAMP NULL, e ENUM('a'), m SET('a'),
  j JSON, x TEXT, b BIT(3), s VARCHAR(9) COLLATE utf8mb4_bin NOT NULL, d DATE, k1 INT, k2 INT,
  UNIQUE (k1, k2), UNIQUE (s));
= rows 0
= warning 1681: The ZEROFILL attribute is deprecated and will be removed in a future release. Use the LPAD function to zero-pad numbers, or store the formatted numbers in a CHAR column.
= warning 1681: Integer display width is deprecated and will be removed in a future release.
CREATE TABLE keyless (a INT NOT NULL, b INT NOT NULL, UNIQUE (a), UNIQUE (b));
= rows 0
INSERT INTO t (n, y, s) VALUES (1, 2001, 'a');
= rows 1, key 1
CREATE VIEW v AS SELECT id, n + 1 AS next FROM t;
= rows 0
SELECT * FROM t;
= id | n | y | z | stamp | plain | e | m | j | x | b | s | d | k1 | k2
= 1 | 1 | 2001 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | a | NULL | NULL | NULL
SELECT * FROM keyless;
= a | b
SELECT * FROM v;
= id | next
= 1 | 2
SELECT MAX(y), MAX(z), MAX(e), MAX(m), MAX(j), MAX(x), MAX(s), MAX(d), COUNT(*), SUM(n) FROM t;
= MAX(y) | MAX(z) | MAX(e) | MAX(m) | MAX(j) | MAX(x) | MAX(s) | MAX(d) | COUNT(*) | SUM(n)
= 2001 | NULL | NULL | NULL | NULL | NULL | a | NULL | 1 | 1
SELECT NULL, 1, 'a', 1.5, 1e0, @@wait_timeout > 0 AS waits, JSON_ARRAY() AS j;
= NULL | 1 | a | 1.5 | 1e0 | waits | j
= NULL | 1 | a | 1.5 | 1 | 1 | []
SELECT n INTO @n FROM t;
= rows 1
SELECT v.next FROM t LEFT JOIN v ON FALSE;
= next
= NULL
SELECT next FROM v GROUP BY next WITH ROLLUP;
= next
= 2
= NULL
CREATE TABLE copy SELECT REPEAT('ab', 3) a, LPAD(n, 5, '0') b, SPACE(512) c, SPACE(513) d FROM t;
= rows 1
SELECT COLUMN_TYPE AS t FROM information_schema.COLUMNS
  WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'copy' ORDER BY COLUMN_NAME;
= t
= varchar(6)
= varchar(5)
= varchar(512)
= text
types on
SELECT NULL AS a, MAX(y) AS b FROM t;
= a NULL(0) | b YEAR(4)
= NULL | 2001
SELECT n = 1 AS a, k1 = 1 AS b, NOT n AS c, n / 2 = 1 AS d, IFNULL(k1, n) = 1 AS e FROM t;
= a BIGINT(1) NOT NULL | b BIGINT(1) | c BIGINT(1) NOT NULL | d BIGINT(1) | e BIGINT(1) NOT NULL
= 1 | NULL | 0 | 0 | 1
SELECT REPEAT('ab', 3) AS a, LPAD(n, 5, '0') AS b, SPACE(2) AS c FROM t;
= a VARCHAR(6,31) | b VARCHAR(5,31) | c VARCHAR(2,31)
= ababab | 00001 |   
