# AUTO_INCREMENT.

# auto_increment_increment and auto_increment_offset
CREATE TABLE seq (id INT AUTO_INCREMENT PRIMARY KEY, v INT);
= rows 0
SET auto_increment_increment = 5;
= rows 0
INSERT INTO seq (id) VALUES (NULL), (NULL), (NULL);
= rows 3, key 1
SHOW CREATE TABLE seq;
= Table | Create Table
= seq | CREATE TABLE `seq` (\n  `id` int NOT NULL AUTO_INCREMENT,\n  `v` int DEFAULT NULL,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB AUTO_INCREMENT=16 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SET auto_increment_offset = 3;
= rows 0
INSERT INTO seq (id) VALUES (NULL), (0);
= rows 2, key 18
INSERT INTO seq (id) VALUES (44);
= rows 1, key 44
SHOW CREATE TABLE seq;
= Table | Create Table
= seq | CREATE TABLE `seq` (\n  `id` int NOT NULL AUTO_INCREMENT,\n  `v` int DEFAULT NULL,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB AUTO_INCREMENT=48 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO seq (id) VALUES (NULL), (54), (NULL), (100), (NULL);
= rows 5, key 48
SET auto_increment_increment = 1, auto_increment_offset = 1;
= rows 0
INSERT INTO seq (id) VALUES (NULL);
= rows 1, key 108
SET auto_increment_increment = 10, auto_increment_offset = 10;
= rows 0
INSERT INTO seq (id) VALUES (NULL), (NULL);
= rows 2, key 110
SET auto_increment_increment = 2, auto_increment_offset = 1;
= rows 0
INSERT INTO seq (id) VALUES (NULL), (NULL);
= rows 2, key 131
SELECT GROUP_CONCAT(id ORDER BY id) ids FROM seq;
= ids
= 1,6,11,18,23,44,48,54,58,100,103,108,110,120,131,133
TRUNCATE seq;
= rows 0
SET auto_increment_increment = 3, auto_increment_offset = 8;
= rows 0
INSERT INTO seq (id) VALUES (NULL), (NULL), (NULL);
= rows 3, key 1
SELECT GROUP_CONCAT(id ORDER BY id) ids FROM seq;
= ids
= 1,4,7
TRUNCATE seq;
= rows 0
SET auto_increment_increment = 1, auto_increment_offset = 5;
= rows 0
INSERT INTO seq (id) VALUES (NULL), (NULL);
= rows 2, key 1
SET auto_increment_increment = 1, auto_increment_offset = 1;
= rows 0

# The counter follows every stored value.
TRUNCATE seq;
= rows 0
INSERT INTO seq (id) VALUES (NULL);
= rows 1, key 1
UPDATE seq SET id = 40;
= rows 1
INSERT INTO seq (id) VALUES (NULL);
= rows 1, key 41
INSERT INTO seq (id) VALUES (41) ON DUPLICATE KEY UPDATE id = 60;
= rows 2, key 60
INSERT INTO seq (id) VALUES (NULL);
= rows 1, key 61
UPDATE seq JOIN (SELECT 61 n) d ON id = n SET id = 80;
= rows 1
INSERT INTO seq (id) VALUES (NULL);
= rows 1, key 81
UPDATE seq SET id = -7 WHERE id = 40;
= rows 1
UPDATE seq SET id = 0 WHERE id = 60;
= rows 1
UPDATE seq SET id = NULL WHERE id = 80;
= error 1048 23000: Column 'id' cannot be null
REPLACE INTO seq (id) VALUES (90);
= rows 1, key 90
INSERT INTO seq (id) VALUES (-20), (NULL), ('0'), (DEFAULT);
= rows 4, key 91
SELECT GROUP_CONCAT(id ORDER BY id) ids FROM seq;
= ids
= -20,-7,0,80,81,90,91,92,93

# Values that are reserved and not used
CREATE TABLE gap (id INT AUTO_INCREMENT PRIMARY KEY, u INT NOT NULL UNIQUE, CHECK (u > 0));
= rows 0
INSERT INTO gap (u) VALUES (1);
= rows 1, key 1
INSERT INTO gap (u) VALUES (NULL);
= error 1048 23000: Column 'u' cannot be null
INSERT INTO gap (u) VALUES (-1);
= error 3819 HY000: Check constraint 'gap_chk_1' is violated.
INSERT INTO gap (u) VALUES (2);
= rows 1, key 2
INSERT INTO gap (u) VALUES (2);
= error 1062 23000: Duplicate entry '2' for key 'gap.u'
INSERT INTO gap VALUES (500, 2);
= error 1062 23000: Duplicate entry '2' for key 'gap.u'
INSERT IGNORE INTO gap (u) VALUES (1), (3), (2), (4);
= rows 2, key 4
= warning 1062: Duplicate entry '1' for key 'gap.u'
= warning 1062: Duplicate entry '2' for key 'gap.u'
INSERT INTO gap (u) VALUES (1), (5), (6) ON DUPLICATE KEY UPDATE u = u;
= rows 3, key 8
INSERT INTO gap (u) VALUES (1) ON DUPLICATE KEY UPDATE u = u;
= rows 1
INSERT INTO gap (u) VALUES (1) ON DUPLICATE KEY UPDATE u = 100;
= rows 2, key 1
INSERT INTO gap VALUES (600, 2) ON DUPLICATE KEY UPDATE u = 200;
= rows 2, key 2
REPLACE INTO gap (u) VALUES (3), (7);
= rows 3, key 13
INSERT INTO gap (u) SELECT u + 10 FROM gap WHERE u BETWEEN 3 AND 6 ORDER BY u;
= rows 4, key 15
INSERT INTO gap (u) VALUES (20);
= rows 1, key 22
INSERT INTO gap VALUES (-1, 21), (NULL, 22), (-2, 23), (NULL, 24);
= rows 4, key 23
INSERT INTO gap (u) VALUES (25);
= rows 1, key 27
INSERT INTO gap VALUES (NULL, 26), (1000, 27), (NULL, 28), (NULL, 29);
= rows 4, key 28
INSERT INTO gap (u) VALUES (30);
= rows 1, key 1003
INSERT IGNORE INTO gap VALUES (2000, 30);
= rows 0
= warning 1062: Duplicate entry '30' for key 'gap.u'
INSERT INTO gap VALUES (3000, 31), (3001, 32);
= rows 2, key 3001
SELECT LAST_INSERT_ID();
= LAST_INSERT_ID()
= 1003
SELECT GROUP_CONCAT(id, ':', u ORDER BY id) ids FROM gap;
= ids
= -2:23,-1:21,1:100,2:200,5:4,8:5,9:6,13:3,14:7,15:13,16:14,17:15,18:16,22:20,23:22,24:24,27:25,28:26,1000:27,1001:28,1002:29,1003:30,3000:31,3001:32

# The end of the column's range
CREATE TABLE tiny (id TINYINT AUTO_INCREMENT PRIMARY KEY) AUTO_INCREMENT = 126;
= rows 0
INSERT INTO tiny VALUES (NULL), (NULL);
= rows 2, key 126
INSERT INTO tiny VALUES (NULL);
= error 1062 23000: Duplicate entry '127' for key 'tiny.PRIMARY'
SHOW CREATE TABLE tiny;
= Table | Create Table
= tiny | CREATE TABLE `tiny` (\n  `id` tinyint NOT NULL AUTO_INCREMENT,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB AUTO_INCREMENT=127 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
DELETE FROM tiny;
= rows 2
INSERT INTO tiny VALUES (NULL), (NULL);
= error 1467 HY000: Failed to read auto-increment value from storage engine
INSERT INTO tiny VALUES (NULL);
= rows 1, key 127
ALTER TABLE tiny AUTO_INCREMENT = 300;
= rows 0
INSERT INTO tiny VALUES (NULL);
= error 1467 HY000: Failed to read auto-increment value from storage engine
CREATE TABLE big (id BIGINT AUTO_INCREMENT PRIMARY KEY);
= rows 0
INSERT INTO big VALUES (9223372036854775807);
= rows 1, key 9223372036854775807
INSERT INTO big VALUES (NULL);
= error 1062 23000: Duplicate entry '9223372036854775807' for key 'big.PRIMARY'
CREATE TABLE huge (id BIGINT UNSIGNED AUTO_INCREMENT PRIMARY KEY) AUTO_INCREMENT = 9223372036854775806;
= rows 0
INSERT INTO huge VALUES (NULL), (NULL), (NULL), (18446744073709551000), (NULL);
= rows 5, key 9223372036854775806
SELECT GROUP_CONCAT(id ORDER BY id) ids FROM huge;
= ids
= 9223372036854775806,9223372036854775807,9223372036854775808,18446744073709551000,18446744073709551001
SHOW CREATE TABLE huge;
= Table | Create Table
= huge | CREATE TABLE `huge` (\n  `id` bigint unsigned NOT NULL AUTO_INCREMENT,\n  PRIMARY KEY (`id`)\n) ENGINE=InnoDB AUTO_INCREMENT=18446744073709551002 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
UPDATE huge SET id = 18446744073709551615 ORDER BY id LIMIT 1;
= rows 1
INSERT INTO huge VALUES (NULL);
= error 1467 HY000: Failed to read auto-increment value from storage engine

# ALTER TABLE sets the counter, but never to an existing value or below.
CREATE TABLE ticket (id INT AUTO_INCREMENT, k INT PRIMARY KEY, KEY (id)) AUTO_INCREMENT = 9000;
= rows 0
ALTER TABLE ticket AUTO_INCREMENT = 5;
= rows 0
INSERT INTO ticket (k) VALUES (3), (2), (1);
= rows 3, key 5
DELETE FROM ticket WHERE id = 7;
= rows 1
ALTER TABLE ticket AUTO_INCREMENT = 0;
= rows 0
INSERT INTO ticket (k) VALUES (4);
= rows 1, key 7
ALTER TABLE ticket AUTO_INCREMENT = 70;
= rows 0
ALTER TABLE ticket ADD a INT;
= rows 0
INSERT INTO ticket (k) VALUES (5);
= rows 1, key 70
DELETE FROM ticket WHERE k = 5;
= rows 1
ALTER TABLE ticket ADD b INT, AUTO_INCREMENT = 2;
= rows 0
INSERT INTO ticket (k) VALUES (6);
= rows 1, key 8
SELECT AUTO_INCREMENT FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'ticket';
= AUTO_INCREMENT
= 9
CREATE TABLE ticket_copy LIKE ticket;
= rows 0
INSERT INTO ticket_copy (k) VALUES (1);
= rows 1, key 1

# A column that becomes AUTO_INCREMENT numbers its zeros and NULLs.
CREATE TABLE late (id INT);
= rows 0
INSERT INTO late VALUES (0), (NULL), (10), (0);
= rows 4
ALTER TABLE late MODIFY id INT AUTO_INCREMENT PRIMARY KEY;
= rows 4
SELECT GROUP_CONCAT(id ORDER BY id) ids FROM late;
= ids
= 1,2,10,11
UPDATE late SET id = 0 WHERE id = 1;
= rows 1
ALTER TABLE late MODIFY id BIGINT AUTO_INCREMENT;
= rows 4
SELECT GROUP_CONCAT(id ORDER BY id) ids FROM late;
= ids
= 0,2,10,11
CREATE TABLE added (v INT);
= rows 0
INSERT INTO added VALUES (7), (8), (9);
= rows 3
SET auto_increment_increment = 10;
= rows 0
ALTER TABLE added ADD id INT AUTO_INCREMENT PRIMARY KEY, AUTO_INCREMENT = 100;
= rows 0
SET auto_increment_increment = 1;
= rows 0
SELECT GROUP_CONCAT(id ORDER BY v) ids FROM added;
= ids
= 101,111,121
SET sql_mode = CONCAT(@@sql_mode, ',NO_AUTO_VALUE_ON_ZERO');
= rows 0
CREATE TABLE zero (id INT);
= rows 0
INSERT INTO zero VALUES (0), (NULL);
= rows 2
ALTER TABLE zero MODIFY id INT AUTO_INCREMENT PRIMARY KEY;
= rows 2
INSERT INTO zero VALUES (0);
= error 1062 23000: Duplicate entry '0' for key 'zero.PRIMARY'
SELECT GROUP_CONCAT(id ORDER BY id) ids FROM zero;
= ids
= 0,1

# Invalid definitions
CREATE TABLE bad (id VARCHAR(5) AUTO_INCREMENT PRIMARY KEY);
= error 1063 42000: Incorrect column specifier for column 'id'
CREATE TABLE bad (id DECIMAL(5) AUTO_INCREMENT PRIMARY KEY);
= error 1063 42000: Incorrect column specifier for column 'id'
CREATE TABLE bad (id INT AUTO_INCREMENT DEFAULT 4 PRIMARY KEY);
= error 1067 42000: Invalid default value for 'id'
CREATE TABLE bad (k INT, id INT AUTO_INCREMENT, PRIMARY KEY (k, id));
= error 1075 42000: Incorrect table definition; there can be only one auto column and it must be defined as a key
CREATE TABLE bad (id INT AUTO_INCREMENT PRIMARY KEY, CHECK (id > 0));
= error 3818 HY000: Check constraint 'bad_chk_1' cannot refer to an auto-increment column.
