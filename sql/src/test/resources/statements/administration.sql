# Statements that administration tools send.
SHOW REPLICAS;
= Server_Id | Host | Port | Source_Id | Replica_UUID
FLUSH ERROR LOGS, ENGINE LOGS, OPTIMIZER_COSTS;
= rows 0
TRUNCATE TABLE performance_schema.host_cache;
= rows 0
ALTER USER IF EXISTS no_such_user WITH MAX_QUERIES_PER_HOUR 0 MAX_USER_CONNECTIONS 0;
= rows 0
= note 3162: Authorization ID 'no_such_user'@'%' does not exist.
SHOW VARIABLES LIKE 'innodb_stats_persistent';
= Variable_name | Value
= innodb_stats_persistent | ON
SET PERSIST last_insert_id = 1;
= error 1228 HY000: Variable 'last_insert_id' is a SESSION variable and can't be used with SET GLOBAL
SET PERSIST version = '1';
= error 1238 HY000: Variable 'version' is a read only variable
RESET PERSIST IF EXISTS wait_timeout;
= rows 0
= warning 3615: Variable wait_timeout does not exist in persisted config file
RESET PERSIST wait_timeout;
= error 3615 HY000: Variable wait_timeout does not exist in persisted config file
# insert_id gives the first id of the next statement that generates one.
CREATE TABLE ids (id INT AUTO_INCREMENT PRIMARY KEY, n INT);
= rows 0
SET insert_id = 50;
= rows 0
INSERT INTO ids VALUES (7, 0);
= rows 1, key 7
INSERT INTO ids (n) VALUES (1), (2);
= rows 2, key 50
INSERT INTO ids (n) VALUES (3);
= rows 1, key 52
SET insert_id = 20;
= rows 0
INSERT INTO ids (n) VALUES (4);
= rows 1, key 20
INSERT INTO ids (n) VALUES (5);
= rows 1, key 53
SELECT id, n, @@insert_id FROM ids ORDER BY n;
= id | n | @@insert_id
= 7 | 0 | 0
= 50 | 1 | 0
= 51 | 2 | 0
= 52 | 3 | 0
= 20 | 4 | 0
= 53 | 5 | 0
