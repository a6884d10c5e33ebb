# Aggregates and choices over types that need a conversion.
SET time_zone = '+01:00';
= rows 0
CREATE TABLE t (g INT, stamp TIMESTAMP NULL, b VARBINARY(3), big BIGINT, f FLOAT, n INT UNSIGNED);
= rows 0
INSERT INTO t VALUES (1, '2024-02-03 04:05:06', 0x0F01, 123456789012, 1.5, 7),
  (1, NULL, 0xF101, NULL, 1.5, 7), (2, NULL, NULL, NULL, NULL, NULL);
= rows 3
SELECT SUM(stamp) s, AVG(stamp) a, BIT_OR(stamp) o FROM t;
= s | a | o
= 20240203040506 | 20240203040506.0000 | 20240203040506
SELECT g, HEX(BIT_AND(b)) a, HEX(BIT_OR(b)) o, HEX(BIT_XOR(b)) x FROM t GROUP BY g ORDER BY g;
= g | a | o | x
= 1 | 0101 | FF01 | FE00
= 2 | FFFFFF | 000000 | 000000
SELECT COALESCE(big, f) c FROM t WHERE big > 0;
= c
= 123456789012
SELECT MAX(n) INTO @n FROM t;
= rows 1
SELECT @n - 7 AS d;
= d
= 0
INSERT INTO t (g, b) VALUES (1, 0x01);
= rows 1
SELECT BIT_OR(b) FROM t;
= error 3513 HY000: Binary operands of bitwise operators must be of equal length
