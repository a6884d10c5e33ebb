-- Definitions that MySQL or MariaDB prints with loss, or in another way than PolarJ.
USE d;
SET time_zone = '+02:00';
CREATE TABLE defaults (id INT PRIMARY KEY, a VARCHAR(9) NOT NULL DEFAULT '🙂 ''\\?' COMMENT '🙂, (',
  b BINARY(3) DEFAULT x'ff80', vb VARBINARY(5) NOT NULL DEFAULT x'6100275c', f FLOAT DEFAULT 1.2345678,
  e ENUM('why?', '👍', '👎', 'a''b,') COLLATE utf8mb4_bin DEFAULT '👍', s SET('b', '👍') DEFAULT 'b,👍',
  v VARCHAR(20) AS (CONCAT(id, '🙂é''')), x VARCHAR(20) DEFAULT (CONCAT('🙂', id)), tx TEXT DEFAULT ('🙂'),
  l CHAR(5) CHARSET latin1 DEFAULT 'é€', u VARCHAR(5) CHARSET utf16 DEFAULT 'é🙂', r INT DEFAULT (id),
  today DATE DEFAULT (CURDATE()), m DECIMAL(5,2) DEFAULT -1.5, z INT(4) ZEROFILL DEFAULT 7,
  big DOUBLE DEFAULT 1e20, fd FLOAT(7,3) DEFAULT 1.1, bits BIT(5) DEFAULT 5, y YEAR DEFAULT 2000,
  ts TIMESTAMP(3) NULL DEFAULT NOW(3) ON UPDATE NOW(3), fixed TIMESTAMP NULL DEFAULT '2020-01-01',
  t TIME(2) DEFAULT '-1:00', flag BOOL DEFAULT TRUE, nothing VARBINARY(1) DEFAULT '',
  word CHAR(4) DEFAULT 'NULL', `DEFAULT ``x, (` INT DEFAULT (1 + 2), bl BLOB DEFAULT ('x'),
  CHECK (a != '👍 é'), CHECK (NOT (id BETWEEN 7 AND 9) OR l LIKE 'a%')) COMMENT 'it''s';
INSERT INTO defaults (id) VALUES (1);
CREATE TABLE computed (id INT PRIMARY KEY, ts TIMESTAMP NULL, day DATE AS (DATE(ts)) STORED,
  net DECIMAL(6,2) CHECK (net >= 0), gross DECIMAL(6,2) AS (net * 1.19), j JSON,
  name VARCHAR(9) AS (LOWER(JSON_UNQUOTE(JSON_EXTRACT(j, '$.name')))),
  size ENUM('s', 'l') AS (IF(net > 5, 'l', 's')) STORED, g GEOMETRYCOLLECTION, parent INT,
  KEY (net DESC, id), KEY (ts) USING HASH, FOREIGN KEY (parent) REFERENCES defaults (id));
INSERT INTO computed (id, ts, net, j) VALUES (1, '2024-05-02 00:30', 9.99, '{"name": "É🙂"}');
CREATE TABLE places (p POINT NOT NULL, s TEXT, SPATIAL KEY (p), FULLTEXT (s));
CREATE TABLE listed (a VARCHAR(5)) PARTITION BY LIST COLUMNS (a) (PARTITION p VALUES IN ('🙂', 'é', NULL));
CREATE TABLE ranged (a DATE) PARTITION BY RANGE (YEAR(a)) SUBPARTITION BY KEY (a) SUBPARTITIONS 2
  (PARTITION p VALUES LESS THAN (2000), PARTITION q VALUES LESS THAN MAXVALUE);
CREATE TABLE keyed (a INT PRIMARY KEY) PARTITION BY KEY () PARTITIONS 2;
CREATE TABLE pairs (a INT, `é` INT) PARTITION BY LINEAR KEY (`é`, a);
CREATE TABLE hashed (a INT, `é` DATE) PARTITION BY HASH (MOD(a, 7) * 2 + TO_DAYS(`é`) DIV 3);
CREATE TABLE quoted (a VARCHAR(9) DEFAULT 'it''s\n', e ENUM('a''b', 'C "') DEFAULT 'a''b',
  x VARCHAR(20) DEFAULT (CONCAT(a, 'x')), y CHAR(3) DEFAULT ('y'), z CHAR(3) DEFAULT 5, n INT DEFAULT (-1),
  v VARCHAR(20) AS (CONCAT(a, 'it''s')), w VARCHAR(20) AS (IF(a = '', 'A', 'b')), dt DATETIME DEFAULT NOW(),
  u CHAR(36) DEFAULT (UUID()), b ENUM('a') CHARSET binary DEFAULT 'a', CHECK (a NOT IN ('', 'b')));
CREATE VIEW quotes AS SELECT 'it''s' a, _latin1'b' b FROM quoted;
CREATE VIEW introduced AS SELECT _latin1'b' COLLATE latin1_bin b, _binary'c' c, x'41' d FROM quoted;
CREATE PROCEDURE literals(a BOOL, INOUT b NUMERIC(3), c INTEGER UNSIGNED)
  SELECT 'it''s', _latin1'b', N'c', _binary 0x41, "d" /* e */ /*!50000 , 1 */ /*!99999 , 2 */ FROM `quoted`;
CREATE PROCEDURE escapes() SELECT 'a\nb';
CREATE VIEW totals AS SELECT c.size, COUNT(*) n, '🙂' face, GROUP_CONCAT(DISTINCT a ORDER BY a) names
  FROM computed c LEFT JOIN defaults ON defaults.id = c.parent
  WHERE c.net IS NOT NULL AND c.ts > NOW() - INTERVAL 1 DAY GROUP BY c.size HAVING n > 0;
CREATE VIEW cheap (k) AS SELECT id FROM computed WHERE net < 5 WITH CHECK OPTION;
CREATE FUNCTION is_x(a VARCHAR(9)) RETURNS INT DETERMINISTIC COMMENT '🙂' RETURN a = 'X';
CREATE VIEW grouped AS SELECT is_x(name) k, COUNT(*) FROM computed GROUP BY k ORDER BY k;
CREATE TABLE descending (p INT, KEY (p DESC), FOREIGN KEY (p) REFERENCES computed (id));
CREATE PROCEDURE greet(OUT a TEXT) READS SQL DATA SQL SECURITY INVOKER SET a = /* it's */ "🙂";
CREATE TRIGGER mark BEFORE UPDATE ON defaults FOR EACH ROW SET NEW.a = '🙂';
CREATE EVENT nightly ON SCHEDULE EVERY '1:30' HOUR_MINUTE STARTS '2037-01-01' DO SET @a = '🙂';
ALTER DATABASE d COLLATE utf8mb4_bin;
