# Types, lengths, decimals and nullability of results.
CREATE TABLE m (ti TINYINT, tu TINYINT UNSIGNED NOT NULL, b1 TINYINT(1), si SMALLINT, mi MEDIUMINT, i INT, iu INT UNSIGNED, bi BIGINT, bu BIGINT UNSIGNED, d DECIMAL(10, 2), du DECIMAL(8, 3) UNSIGNED, f FLOAT, db DOUBLE, bt BIT(10), bo BIT(1), y YEAR, c CHAR(5), v VARCHAR(20) NOT NULL, t TEXT, tt TINYTEXT, mt MEDIUMTEXT, lt LONGTEXT, bn BINARY(4), vb VARBINARY(8), bl BLOB, tb TINYBLOB, e ENUM('a', 'bcd'), s SET('x', 'yy'), da DATE, tm TIME, tm3 TIME(3), dt DATETIME, dt6 DATETIME(6), ts TIMESTAMP NULL);
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
= warning 1681: UNSIGNED for decimal and floating point data types is deprecated and support for it will be removed in a future release.
types on
SELECT * FROM m;
= ti TINYINT(3) | tu TINYINT UNSIGNED(3) NOT NULL | b1 BOOLEAN(1) | si SMALLINT(5) | mi MEDIUMINT(7) | i INTEGER(10) | iu INTEGER UNSIGNED(10) | bi BIGINT(19) | bu BIGINT UNSIGNED(20) | d DECIMAL(10,2) | du DECIMAL UNSIGNED(8,3) | f FLOAT(12,31) | db DOUBLE(22,31) | bt BIT(10) | bo BIT(1) | y YEAR(4) | c CHAR(5) | v VARCHAR(20) NOT NULL | t TEXT(65535) | tt TINYTEXT(255) | mt MEDIUMTEXT(16777215) | lt LONGTEXT(0) | bn BINARY(4) | vb VARBINARY(8) | bl BLOB(65535) | tb TINYBLOB(255) | e CHAR(3) | s CHAR(4) | da DATE(10) | tm TIME(10) | tm3 TIME(14,3) | dt DATETIME(19) | dt6 DATETIME(26,6) | ts TIMESTAMP(19)
SELECT a.v, b.i FROM m a LEFT JOIN m b ON a.i = b.i;
= v VARCHAR(20) NOT NULL | i INTEGER(10)
types off
