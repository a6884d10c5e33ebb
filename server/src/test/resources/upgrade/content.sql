SET NAMES utf8mb4;
SET time_zone = '+00:00';
CREATE DATABASE shop;
USE shop;

CREATE TABLE item (
  id INT UNSIGNED AUTO_INCREMENT PRIMARY KEY,
  price DECIMAL(20, 4), weight DOUBLE, ratio FLOAT, built YEAR, sold DATE, took TIME(2),
  seen DATETIME(6), paid TIMESTAMP NULL, size ENUM('s', 'm'), tags SET('new', 'used'),
  flags BIT(12), attributes JSON, manual MEDIUMTEXT, photo VARBINARY(9),
  stock SMALLINT NOT NULL DEFAULT 3 CHECK (stock >= 0),
  KEY (price), KEY (seen), KEY (manual(5)));
INSERT INTO item VALUES (
  NULL, -19.99, 2.5e30, 0.5, 1999, '2020-02-29', '-30:01:02.25', '2031-03-04 05:06:07.123456',
  '2021-06-07 08:09:10', 'm', 'new,used', 2049, '{"a": [true, 2]}', REPEAT('Größe ', 8000),
  0x00FF80, 1);
INSERT INTO item () VALUES ();

CREATE TABLE town (
  name VARCHAR(30) PRIMARY KEY, n INT,
  general VARCHAR(30) COLLATE utf8mb4_general_ci UNIQUE,
  exact VARCHAR(30) COLLATE utf8mb4_bin, western VARCHAR(30) CHARACTER SET latin1,
  KEY (exact), KEY (western));
INSERT INTO town (name, n) VALUES
  ('Gießen', 0), ('Йорк', 1), ('Київ', 2), ('杭州', 3), ('Łódź', 4), ('Ærø', 5), ('St-Lô', 6),
  ('🏔', 7);
UPDATE town SET general = name, exact = name, western = name;

CREATE TABLE visit (n INT, note CHAR(60), KEY (n));
INSERT INTO visit SELECT a.n * 64 + b.n * 8 + c.n, REPEAT('v', 60) FROM town a, town b, town c;
DELETE FROM visit WHERE n >= 500;

CREATE TABLE dropped (n INT);
INSERT INTO dropped VALUES (1);
DROP TABLE dropped;
