# The definitions of events. EventSchedulerTest runs them.
SET time_zone = '+02:00', sql_mode = 'STRICT_TRANS_TABLES';
= rows 0
= warning 3135: 'NO_ZERO_DATE', 'NO_ZERO_IN_DATE' and 'ERROR_FOR_DIVISION_BY_ZERO' sql modes should be used with strict mode. They will be merged with strict mode in a future release.
CREATE EVENT a ON SCHEDULE EVERY '1:30' HOUR_MINUTE STARTS '2087-01-01 00:00:00' ENDS '2087-02-01' ON COMPLETION PRESERVE DISABLE ON REPLICA COMMENT 'it''s' DO SELECT 1;
= rows 0
CREATE EVENT B ON SCHEDULE AT '2087-01-01 10:00:00.7' + INTERVAL 1 DAY DO BEGIN DECLARE n INT; SET n = 1; END;
= rows 0
CREATE EVENT c ON SCHEDULE EVERY 2 WEEK STARTS 20870101000000 DO DO 1;
= rows 0
CREATE EVENT d ON SCHEDULE EVERY '2 3:4:5' DAY_SECOND STARTS '2087-01-01' DO DO 1;
= rows 0
CREATE EVENT e ON SCHEDULE EVERY '1-14' YEAR_MONTH STARTS '2087-01-01' DO DO 1;
= rows 0
CREATE EVENT f ON SCHEDULE EVERY 1.6 QUARTER STARTS '2087-01-01' DO DO 1;
= rows 0
CREATE EVENT g ON SCHEDULE EVERY 90 DAY_MINUTE STARTS '2087-01-01' DISABLE DO ALTER EVENT f DISABLE;
= rows 0
CREATE EVENT h ON SCHEDULE EVERY DAY('2020-01-03') DAY STARTS '2087-01-01' DO DROP EVENT f;
= rows 0
SET time_zone = '+00:00', sql_mode = 'ANSI_QUOTES';
= rows 0
SELECT EVENT_NAME, TIME_ZONE, EVENT_DEFINITION, EVENT_TYPE, EXECUTE_AT, INTERVAL_VALUE, INTERVAL_FIELD, SQL_MODE, STARTS, ENDS, STATUS, ON_COMPLETION, LAST_EXECUTED, EVENT_COMMENT FROM information_schema.EVENTS WHERE EVENT_SCHEMA = DATABASE() ORDER BY 1;
= EVENT_NAME | TIME_ZONE | EVENT_DEFINITION | EVENT_TYPE | EXECUTE_AT | INTERVAL_VALUE | INTERVAL_FIELD | SQL_MODE | STARTS | ENDS | STATUS | ON_COMPLETION | LAST_EXECUTED | EVENT_COMMENT
= a | +02:00 | SELECT 1 | RECURRING | NULL | '1:30' | HOUR_MINUTE | STRICT_TRANS_TABLES | 2087-01-01 00:00:00 | 2087-02-01 00:00:00 | REPLICA_SIDE_DISABLED | PRESERVE | NULL | it's
= B | +02:00 | BEGIN DECLARE n INT; SET n = 1; END | ONE TIME | 2087-01-02 10:00:00 | NULL | NULL | STRICT_TRANS_TABLES | NULL | NULL | ENABLED | NOT PRESERVE | NULL | 
= c | +02:00 | DO 1 | RECURRING | NULL | 2 | WEEK | STRICT_TRANS_TABLES | 2087-01-01 00:00:00 | NULL | ENABLED | NOT PRESERVE | NULL | 
= d | +02:00 | DO 1 | RECURRING | NULL | '2 3:4:5' | DAY_SECOND | STRICT_TRANS_TABLES | 2087-01-01 00:00:00 | NULL | ENABLED | NOT PRESERVE | NULL | 
= e | +02:00 | DO 1 | RECURRING | NULL | '2-2' | YEAR_MONTH | STRICT_TRANS_TABLES | 2087-01-01 00:00:00 | NULL | ENABLED | NOT PRESERVE | NULL | 
= f | +02:00 | DO 1 | RECURRING | NULL | 2 | QUARTER | STRICT_TRANS_TABLES | 2087-01-01 00:00:00 | NULL | ENABLED | NOT PRESERVE | NULL | 
= g | +02:00 | ALTER EVENT f DISABLE | RECURRING | NULL | '0 1:30' | DAY_MINUTE | STRICT_TRANS_TABLES | 2087-01-01 00:00:00 | NULL | DISABLED | NOT PRESERVE | NULL | 
= h | +02:00 | DROP EVENT f | RECURRING | NULL | 3 | DAY | STRICT_TRANS_TABLES | 2087-01-01 00:00:00 | NULL | ENABLED | NOT PRESERVE | NULL | 
SET sql_mode = 'STRICT_TRANS_TABLES';
= rows 0
= warning 3135: 'NO_ZERO_DATE', 'NO_ZERO_IN_DATE' and 'ERROR_FOR_DIVISION_BY_ZERO' sql modes should be used with strict mode. They will be merged with strict mode in a future release.
SHOW CREATE EVENT a;
= Event | sql_mode | time_zone | Create Event | character_set_client | collation_connection | Database Collation
= a | STRICT_TRANS_TABLES | +02:00 | CREATE DEFINER=`root`@`localhost` EVENT `a` ON SCHEDULE EVERY '1:30' HOUR_MINUTE STARTS '2087-01-01 00:00:00' ENDS '2087-02-01 00:00:00' ON COMPLETION PRESERVE DISABLE ON REPLICA COMMENT 'it''s' DO SELECT 1 | utf8mb4 | utf8mb4_0900_ai_ci | utf8mb4_0900_ai_ci
SHOW CREATE EVENT b;
= Event | sql_mode | time_zone | Create Event | character_set_client | collation_connection | Database Collation
= B | STRICT_TRANS_TABLES | +02:00 | CREATE DEFINER=`root`@`localhost` EVENT `B` ON SCHEDULE AT '2087-01-02 10:00:00' ON COMPLETION NOT PRESERVE ENABLE DO BEGIN DECLARE n INT; SET n = 1; END | utf8mb4 | utf8mb4_0900_ai_ci | utf8mb4_0900_ai_ci
SHOW EVENTS LIKE 'a';
= Db | Name | Definer | Time zone | Type | Execute at | Interval value | Interval field | Starts | Ends | Status | Originator | character_set_client | collation_connection | Database Collation
= events | a | root@localhost | +02:00 | RECURRING | NULL | '1:30' | HOUR_MINUTE | 2087-01-01 00:00:00 | 2087-02-01 00:00:00 | REPLICA_SIDE_DISABLED | 1 | utf8mb4 | utf8mb4_0900_ai_ci | utf8mb4_0900_ai_ci
SHOW EVENTS WHERE Type = 'ONE TIME';
= Db | Name | Definer | Time zone | Type | Execute at | Interval value | Interval field | Starts | Ends | Status | Originator | character_set_client | collation_connection | Database Collation
= events | B | root@localhost | +02:00 | ONE TIME | 2087-01-02 10:00:00 | NULL | NULL | NULL | NULL | ENABLED | 1 | utf8mb4 | utf8mb4_0900_ai_ci | utf8mb4_0900_ai_ci
SHOW CREATE EVENT nope;
= error 1539 HY000: Unknown event 'nope'
# Faulty definitions
CREATE EVENT A ON SCHEDULE EVERY 1 DAY DO DO 1;
= error 1537 HY000: Event 'A' already exists
CREATE EVENT IF NOT EXISTS A ON SCHEDULE EVERY 1 DAY DO DO 1;
= rows 0
= note 1537: Event 'A' already exists
CREATE EVENT x ON SCHEDULE EVERY 0 DAY DO DO 1;
= error 1542 HY000: INTERVAL is either not positive or too big
CREATE EVENT x ON SCHEDULE EVERY '-1:1' HOUR_MINUTE DO DO 1;
= error 1542 HY000: INTERVAL is either not positive or too big
CREATE EVENT x ON SCHEDULE EVERY NULL DAY DO DO 1;
= error 1525 HY000: Incorrect INTERVAL value: 'NULL'
CREATE EVENT x ON SCHEDULE EVERY 1000000001 SECOND DO DO 1;
= error 1542 HY000: INTERVAL is either not positive or too big
CREATE EVENT x ON SCHEDULE EVERY 1 DAY STARTS '2087-01-02' ENDS '2087-01-02' DO DO 1;
= error 1543 HY000: ENDS is either invalid or before STARTS
CREATE EVENT x ON SCHEDULE EVERY 1 DAY ENDS '2020-01-01' DO DO 1;
= error 1543 HY000: ENDS is either invalid or before STARTS
CREATE EVENT x ON SCHEDULE EVERY 1 DAY STARTS 'x' DO DO 1;
= error 1525 HY000: Incorrect STARTS value: 'x'
CREATE EVENT x ON SCHEDULE AT NULL DO DO 1;
= error 1525 HY000: Incorrect AT value: 'NULL'
CREATE EVENT x ON SCHEDULE AT '1960-01-01' DO DO 1;
= error 1525 HY000: Incorrect AT value: '1960-01-01'
CREATE EVENT no_such_database.x ON SCHEDULE EVERY 1 DAY DO DO 1;
= error 1049 42000: Unknown database 'no_such_database'
CREATE EVENT `x ` ON SCHEDULE EVERY 1 DAY DO DO 1;
= error 1458 42000: Incorrect routine name 'x '
CREATE EVENT x ON SCHEDULE EVERY 1 DAY DO RETURN 1;
= error 1313 42000: RETURN is only allowed in a FUNCTION
CREATE EVENT x ON SCHEDULE EVERY 1 DAY DO CREATE EVENT y ON SCHEDULE EVERY 1 DAY DO DO 1;
= error 1576 HY000: Recursion of EVENT DDL statements is forbidden when body is present
CREATE PROCEDURE p() ALTER EVENT c DO DO 1;
= error 1576 HY000: Recursion of EVENT DDL statements is forbidden when body is present
CREATE FUNCTION p() RETURNS INT BEGIN DROP EVENT c; RETURN 1; END;
= error 1422 HY000: Explicit or implicit commit is not allowed in stored function or trigger.
# Times in the past
CREATE EVENT x ON SCHEDULE EVERY 1 DAY STARTS '2019-01-01' ENDS '2020-01-01' DO DO 1;
= rows 0
= note 1588: Event execution time is in the past and ON COMPLETION NOT PRESERVE is set. The event was dropped immediately after creation.
CREATE EVENT i ON SCHEDULE AT '2020-01-01' ON COMPLETION PRESERVE DO DO 1;
= rows 0
= note 1544: Event execution time is in the past. Event has been disabled
ALTER EVENT c ON SCHEDULE AT '2020-01-01';
= error 1589 HY000: Event execution time is in the past and ON COMPLETION NOT PRESERVE is set. The event was not changed. Specify a time in the future.
ALTER EVENT i ON SCHEDULE AT '2020-01-02' ENABLE;
= rows 0
= note 1544: Event execution time is in the past. Event has been disabled
# ALTER and DROP
ALTER EVENT nope DISABLE;
= error 1539 HY000: Unknown event 'nope'
ALTER EVENT c RENAME TO c;
= error 1551 HY000: Same old and new event name
ALTER EVENT c RENAME TO d;
= error 1537 HY000: Event 'd' already exists
ALTER EVENT c RENAME TO no_such_database.d;
= error 1049 42000: Unknown database 'no_such_database'
ALTER EVENT c ON SCHEDULE AT '2088-01-01' ON COMPLETION PRESERVE RENAME TO j DISABLE COMMENT 'moved' DO BEGIN DO 1; DO 2; END;
= rows 0
SHOW CREATE EVENT j;
= Event | sql_mode | time_zone | Create Event | character_set_client | collation_connection | Database Collation
= j | STRICT_TRANS_TABLES | +00:00 | CREATE DEFINER=`root`@`localhost` EVENT `j` ON SCHEDULE AT '2088-01-01 00:00:00' ON COMPLETION PRESERVE DISABLE COMMENT 'moved' DO BEGIN DO 1; DO 2; END | utf8mb4 | utf8mb4_0900_ai_ci | utf8mb4_0900_ai_ci
CREATE PROCEDURE postpone(days INT) ALTER EVENT j ON SCHEDULE AT '2088-01-01' + INTERVAL days DAY;
= rows 0
CALL postpone(3);
= rows 0
CALL postpone(4);
= rows 0
DROP EVENT nope;
= error 1539 HY000: Unknown event 'nope'
DROP EVENT IF EXISTS nope;
= rows 0
= note 1305: Event nope does not exist
DROP EVENT A;
= rows 0
SELECT EVENT_NAME, EXECUTE_AT, STATUS FROM information_schema.EVENTS WHERE EVENT_SCHEMA = DATABASE() ORDER BY 1;
= EVENT_NAME | EXECUTE_AT | STATUS
= B | 2087-01-02 10:00:00 | ENABLED
= d | NULL | ENABLED
= e | NULL | ENABLED
= f | NULL | ENABLED
= g | NULL | DISABLED
= h | NULL | ENABLED
= i | 2020-01-02 00:00:00 | DISABLED
= j | 2088-01-05 00:00:00 | DISABLED
