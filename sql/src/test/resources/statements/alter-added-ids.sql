# The values of an AUTO_INCREMENT column that ALTER TABLE adds.
# Without a primary key, the first unique key of whole NOT NULL columns orders the rows.
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (c));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t ADD id INT AUTO_INCREMENT PRIMARY KEY;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 3,1,2,4
DROP TABLE t;
= rows 0
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (n), UNIQUE (c(1)), UNIQUE (a DESC), UNIQUE (c));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE, ALGORITHM = COPY;
= rows 4
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 4,3,2,1
DROP TABLE t;
= rows 0
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (c));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t DROP KEY c, ADD id INT AUTO_INCREMENT, ADD KEY (id);
= rows 4
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 3,1,2,4
DROP TABLE t;
= rows 0
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (n), KEY (a));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t ADD id INT AUTO_INCREMENT PRIMARY KEY;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 3,4,1,2
DROP TABLE t;
= rows 0
CREATE TEMPORARY TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (c));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t ADD id INT AUTO_INCREMENT PRIMARY KEY;
= rows 4
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 3,1,2,4
DROP TABLE t;
= rows 0
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (a)) PARTITION BY HASH (a) PARTITIONS 2;
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t ADD id INT AUTO_INCREMENT, ADD KEY (id);
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 3,1,4,2
DROP TABLE t;
= rows 0
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (a));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t ADD id INT AUTO_INCREMENT, ADD KEY (id) PARTITION BY HASH (a) PARTITIONS 2;
= rows 4
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 1,2,3,4
DROP TABLE t;
= rows 0
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (n), UNIQUE (c));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t MODIFY n INT NOT NULL;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT PRIMARY KEY;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 3,1,2,4
DROP TABLE t;
= rows 0
CREATE TABLE t (a INT NOT NULL, c CHAR(2) NOT NULL, n INT, UNIQUE (c));
= rows 0
INSERT INTO t VALUES (3, 'm', 2), (4, 'z', 1), (1, 'q', 4), (2, 'a', 3);
= rows 4
ALTER TABLE t ADD id INT;
= rows 0
ALTER TABLE t MODIFY id INT AUTO_INCREMENT PRIMARY KEY;
= rows 4
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 3,1,2,4
DROP TABLE t;
= rows 0
# The first value depends on the increment, the offset and the algorithm.
CREATE TABLE t (a INT PRIMARY KEY) AUTO_INCREMENT = 50;
= rows 0
INSERT INTO t VALUES (1), (2);
= rows 2
SET auto_increment_increment = 5, auto_increment_offset = 2;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 7,12
ALTER TABLE t DROP id;
= rows 0
SET auto_increment_increment = 5, auto_increment_offset = 2;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE, ALGORITHM = COPY;
= rows 2
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 2,7
ALTER TABLE t DROP id;
= rows 0
SET auto_increment_increment = 5, auto_increment_offset = 2;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE, AUTO_INCREMENT = 102;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 107,112
ALTER TABLE t DROP id;
= rows 0
SET auto_increment_increment = 5, auto_increment_offset = 5;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 15,20
ALTER TABLE t DROP id;
= rows 0
SET auto_increment_increment = 2, auto_increment_offset = 7;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 2,4
ALTER TABLE t DROP id;
= rows 0
SET auto_increment_increment = 1, auto_increment_offset = 3;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE, AUTO_INCREMENT = 9;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 10,11
ALTER TABLE t DROP id;
= rows 0
SET auto_increment_increment = 1, auto_increment_offset = 1;
= rows 0
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE, AUTO_INCREMENT = 9;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY a) AS ids FROM t;
= ids
= 9,10
ALTER TABLE t DROP id;
= rows 0
# The counter passes on only from a column that stays.
ALTER TABLE t ADD id INT AUTO_INCREMENT UNIQUE;
= rows 0
ALTER TABLE t DROP id, ADD b INT AUTO_INCREMENT UNIQUE;
= rows 0
ALTER TABLE t MODIFY b INT, ADD id INT AUTO_INCREMENT UNIQUE;
= rows 2
SELECT * FROM t ORDER BY a;
= a | b | id
= 1 | 1 | 3
= 2 | 2 | 4
