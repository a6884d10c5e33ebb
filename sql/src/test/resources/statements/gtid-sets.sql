# The functions of GTID sets.
SET @a = '3E11FA47-71CA-11E1-9E33-C80AA9429562', @b = '1e11fa47-71ca-11e1-9e33-c80aa9429562';
= rows 0
SELECT REPLACE(GTID_SUBTRACT(CONCAT(@a, ':1-5:9:Tag:3-4:a_b:7, ', @b, ' : 1 - 3,,', @a, ':6'), ''), '\n', ' ') AS s;
= s
= 1e11fa47-71ca-11e1-9e33-c80aa9429562:1-3, 3e11fa47-71ca-11e1-9e33-c80aa9429562:1-6:9:a_b:7:tag:3-4
SELECT GTID_SUBTRACT(CONCAT(@a, ':1-100:t:1-9'), CONCAT(@a, ':3-4:50:90-200:t:1,', @b, ':1')) AS s;
= s
= 3e11fa47-71ca-11e1-9e33-c80aa9429562:1-2:5-49:51-89:t:2-9
SELECT GTID_SUBTRACT(CONCAT(@a, ':5-3:t'), '') AS reversed, GTID_SUBTRACT(NULL, '') AS unknown;
= reversed | unknown
=  | NULL
SELECT GTID_SUBSET('', '') AS a, GTID_SUBSET(CONCAT(@a, ':2-3'), CONCAT(@a, ':1-3')) AS b, GTID_SUBSET(CONCAT(@a, ':t:2'), CONCAT(@a, ':1-3')) AS c;
= a | b | c
= 1 | 1 | 0
SELECT GTID_SUBTRACT(CONCAT(@a, ':9223372036854775806'), '') AS highest;
= highest
= 3e11fa47-71ca-11e1-9e33-c80aa9429562:9223372036854775806
SELECT GTID_SUBTRACT(CONCAT(@a, ':9223372036854775807'), '') AS s;
= error 1772 HY000: Malformed GTID set specification '3E11FA47-71CA-11E1-9E33-C80AA9429562:9223372036854775807'.
SELECT GTID_SUBTRACT(CONCAT(@a, ':0'), '') AS s;
= error 1772 HY000: Malformed GTID set specification '3E11FA47-71CA-11E1-9E33-C80AA9429562:0'.
SELECT GTID_SUBTRACT(CONCAT(@a, ':'), '') AS s;
= error 1772 HY000: Malformed GTID set specification '3E11FA47-71CA-11E1-9E33-C80AA9429562:'.
SELECT GTID_SUBSET('x', '') AS s;
= error 1772 HY000: Malformed GTID set specification 'x'.
SELECT WAIT_FOR_EXECUTED_GTID_SET('', 1) AS s;
= error 3062 HY000: Cannot use WAIT_FOR_EXECUTED_GTID_SET when GTID_MODE = OFF.
