# With explicit_defaults_for_timestamp off, TIMESTAMP columns get attributes of their own.
CREATE TABLE plain (a TIMESTAMP NOT NULL, n INT);
= rows 0
SET explicit_defaults_for_timestamp = OFF, time_zone = '+02:00';
= rows 0
= warning 1287: 'explicit_defaults_for_timestamp' is deprecated and will be removed in a future release.
CREATE TABLE s (a TIMESTAMP, b TIMESTAMP);
= error 1067 42000: Invalid default value for 'b'
CREATE TABLE s (a TIMESTAMP DEFAULT NULL);
= error 1067 42000: Invalid default value for 'a'
CREATE TABLE s (a TIMESTAMP(3), b TIMESTAMP NULL, c TIMESTAMP DEFAULT '2020-01-01', d DATETIME);
= rows 0
SHOW CREATE TABLE s;
= Table | Create Table
= s | CREATE TABLE `s` (\n  `a` timestamp(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3) ON UPDATE CURRENT_TIMESTAMP(3),\n  `b` timestamp NULL DEFAULT NULL,\n  `c` timestamp NOT NULL DEFAULT '2020-01-01 00:00:00',\n  `d` datetime DEFAULT NULL\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE copied (z TIMESTAMP) SELECT b, c FROM s;
= rows 0
SHOW CREATE TABLE copied;
= Table | Create Table
= copied | CREATE TABLE `copied` (\n  `z` timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,\n  `b` timestamp NULL DEFAULT NULL,\n  `c` timestamp NOT NULL DEFAULT '2020-01-01 00:00:00'\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci

# NULL stands for the current time.
SET timestamp = 86400.98765;
= rows 0
INSERT INTO s (a, b, c) VALUES (NULL, NULL, NULL);
= rows 1
SELECT * FROM s;
= a | b | c | d
= 1970-01-02 02:00:00.987000 | NULL | 1970-01-02 02:00:00 | NULL
INSERT INTO plain VALUES (NULL, 1);
= rows 1
INSERT INTO plain SELECT NULL, 2;
= rows 1
INSERT INTO plain (n) VALUES (3);
= error 1364 HY000: Field 'a' doesn't have a default value
CREATE TRIGGER seen BEFORE INSERT ON plain FOR EACH ROW SET @inserted = NEW.a;
= rows 0
CREATE TRIGGER seen_again BEFORE UPDATE ON plain FOR EACH ROW SET @updated = NEW.a;
= rows 0
SET timestamp = 186400;
= rows 0
UPDATE plain SET a = NULL WHERE n = 1;
= rows 1
INSERT INTO plain VALUES (NULL, 4);
= rows 1
SELECT a, n, @inserted, @updated FROM plain ORDER BY n;
= a | n | @inserted | @updated
= 1970-01-03 05:46:40 | 1 | 1970-01-03 05:46:40 | 1970-01-03 05:46:40
= 1970-01-02 02:00:00 | 2 | 1970-01-03 05:46:40 | 1970-01-03 05:46:40
= 1970-01-03 05:46:40 | 4 | 1970-01-03 05:46:40 | 1970-01-03 05:46:40

# Only the first TIMESTAMP column follows the clock.
SET sql_mode = '';
= rows 0
CREATE TABLE later (x TIMESTAMP NULL, a TIMESTAMP, b TIMESTAMP NOT NULL, c TIMESTAMP ON UPDATE NOW());
= rows 0
SHOW CREATE TABLE later;
= Table | Create Table
= later | CREATE TABLE `later` (\n  `x` timestamp NULL DEFAULT NULL,\n  `a` timestamp NOT NULL DEFAULT '0000-00-00 00:00:00',\n  `b` timestamp NOT NULL DEFAULT '0000-00-00 00:00:00',\n  `c` timestamp NOT NULL DEFAULT '0000-00-00 00:00:00' ON UPDATE CURRENT_TIMESTAMP\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE altered (n INT);
= rows 0
ALTER TABLE altered ADD a TIMESTAMP, ADD b TIMESTAMP;
= rows 0
SHOW CREATE TABLE altered;
= Table | Create Table
= altered | CREATE TABLE `altered` (\n  `n` int DEFAULT NULL,\n  `a` timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,\n  `b` timestamp NOT NULL DEFAULT '0000-00-00 00:00:00'\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
ALTER TABLE altered DROP a;
= rows 0
ALTER TABLE altered MODIFY b TIMESTAMP;
= rows 0
SHOW CREATE TABLE altered;
= Table | Create Table
= altered | CREATE TABLE `altered` (\n  `n` int DEFAULT NULL,\n  `b` timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SET explicit_defaults_for_timestamp = ON, sql_mode = DEFAULT;
= rows 0
INSERT INTO plain VALUES (NULL, 5);
= error 1048 23000: Column 'a' cannot be null
