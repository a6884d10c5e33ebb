# What an object-relational mapper and migration tools send.
create table customer (id bigint not null auto_increment, active bit not null, created datetime(6), email varchar(255), name varchar(255) not null, version integer not null, primary key (id)) engine=InnoDB;
= rows 0
create table orders (id bigint not null, amount decimal(38,2), placed date, status enum ('CLOSED','OPEN','PAID'), customer_id bigint, primary key (id)) engine=InnoDB;
= rows 0
create table order_line (orders_id bigint not null, line_no integer not null, product varchar(100), quantity integer, price double, data varbinary(255), primary key (line_no, orders_id)) engine=InnoDB;
= rows 0
create table orders_seq (next_val bigint) engine=InnoDB;
= rows 0
insert into orders_seq values ( 1 );
= rows 1
alter table customer add constraint UK_email unique (email);
= rows 0
alter table orders add constraint FK624gtjin3po807j3vix093tlf foreign key (customer_id) references customer (id);
= rows 0
alter table order_line add constraint FKlines foreign key (orders_id) references orders (id) on delete cascade;
= rows 0
insert into customer (active,created,email,name,version) values (1,'2024-05-06 07:08:09.123456','a@example.org','Ann',0);
= rows 1, key 1
select next_val as id_val from orders_seq for update;
= id_val
= 1
update orders_seq set next_val= 51 where next_val=1;
= rows 1
insert into orders (amount,customer_id,placed,status,id) values (12.5,1,'2024-05-06','OPEN',1), (100,1,'2024-05-07','PAID',2), (null,null,null,null,3);
= rows 3
insert into order_line (data,price,product,quantity,line_no,orders_id) values (x'00ff',1.5,'Pen',3,0,1), (null,8,'Book',1,1,1), (null,100,'Desk',1,0,2);
= rows 3
select o1_0.id,o1_0.amount,o1_0.customer_id,c1_0.id,c1_0.active,c1_0.created,c1_0.email,c1_0.name,c1_0.version,o1_0.placed,o1_0.status from orders o1_0 left join customer c1_0 on c1_0.id=o1_0.customer_id where o1_0.id=1;
= id | amount | customer_id | id | active | created | email | name | version | placed | status
= 1 | 12.50 | 1 | 1 | 0x01 | 2024-05-06 07:08:09.123456 | a@example.org | Ann | 0 | 2024-05-06 | OPEN
select l1_0.orders_id,l1_0.line_no,l1_0.product from order_line l1_0 where l1_0.orders_id in (1,2) order by l1_0.orders_id,l1_0.line_no;
= orders_id | line_no | product
= 1 | 0 | Pen
= 1 | 1 | Book
= 2 | 0 | Desk
update customer set active=0,created='2024-05-06 07:08:09.123456',email='a@example.org',name='Anne',version=1 where id=1 and version=0;
= rows 1
update customer set name='lost',version=1 where id=1 and version=0;
= rows 0
select o1_0.status,count(o1_0.id),sum(o1_0.amount) from orders o1_0 group by o1_0.status having count(o1_0.id)>0 order by 1;
= status | count(o1_0.id) | sum(o1_0.amount)
= NULL | 1 | NULL
= OPEN | 1 | 12.50
= PAID | 1 | 100.00
select distinct c1_0.id,c1_0.name from customer c1_0 join orders o1_0 on c1_0.id=o1_0.customer_id where lower(c1_0.name) like 'an%' escape '' order by c1_0.name limit 0,10;
= id | name
= 1 | Anne
select o1_0.id from orders o1_0 where exists(select 1 from order_line l1_0 where o1_0.id=l1_0.orders_id and l1_0.price*l1_0.quantity>50) order by o1_0.id;
= id
= 2
select o1_0.id from orders o1_0 where o1_0.placed between '2024-05-01' and '2024-05-06' or o1_0.placed is null order by o1_0.id desc;
= id
= 3
= 1
select c1_0.id from customer c1_0 where c1_0.active=0;
= id
= 1
select max(id) + 1, coalesce(sum(amount), 0), avg(amount), count(distinct customer_id) from orders;
= max(id) + 1 | coalesce(sum(amount), 0) | avg(amount) | count(distinct customer_id)
= 4 | 112.50 | 56.250000 | 1
select case when o1_0.amount>50 then 'big' when o1_0.amount is null then 'none' else 'small' end, o1_0.id from orders o1_0 order by 2;
= case when o1_0.amount>50 then 'big' when o1_0.amount is null then 'none' else 'small' end | id
= small | 1
= big | 2
= none | 3
delete from order_line where orders_id=1;
= rows 2
select dayofmonth(placed), extract(year from placed), cast(placed as datetime), concat(id,'-',status) from orders where id = 1;
= dayofmonth(placed) | extract(year from placed) | cast(placed as datetime) | concat(id,'-',status)
= 6 | 2024 | 2024-05-06 00:00:00 | 1-OPEN
CREATE TABLE `flyway_schema_history` (`installed_rank` INT NOT NULL, `version` VARCHAR(50), `description` VARCHAR(200) NOT NULL, `type` VARCHAR(20) NOT NULL, `script` VARCHAR(1000) NOT NULL, `checksum` INT, `installed_by` VARCHAR(100) NOT NULL, `installed_on` TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP, `execution_time` INT NOT NULL, `success` BOOL NOT NULL, CONSTRAINT `flyway_schema_history_pk` PRIMARY KEY (`installed_rank`)) ENGINE=InnoDB;
= rows 0
CREATE INDEX `flyway_schema_history_s_idx` ON `flyway_schema_history` (`success`);
= rows 0
SELECT GET_LOCK('Flyway-1', 10);
= GET_LOCK('Flyway-1', 10)
= 1
INSERT INTO `flyway_schema_history` (`installed_rank`, `version`, `description`, `type`, `script`, `checksum`, `installed_by`, `execution_time`, `success`) VALUES (1, '1', 'Base', 'SQL', 'V1__Base.sql', -123456, 'root', 5, 1);
= rows 1
SELECT EXISTS(SELECT 1 FROM flyway_schema_history WHERE success = 1) AS done, IS_FREE_LOCK('Flyway-1'), IS_USED_LOCK('Flyway-1') = CONNECTION_ID();
= done | IS_FREE_LOCK('Flyway-1') | IS_USED_LOCK('Flyway-1') = CONNECTION_ID()
= 1 | 0 | 1
session b
SELECT GET_LOCK('Flyway-1', 0), IS_FREE_LOCK('other');
= GET_LOCK('Flyway-1', 0) | IS_FREE_LOCK('other')
= 0 | 1
session a
SELECT RELEASE_LOCK('Flyway-1'), RELEASE_LOCK('Flyway-1');
= RELEASE_LOCK('Flyway-1') | RELEASE_LOCK('Flyway-1')
= 1 | NULL
CREATE TABLE DATABASECHANGELOGLOCK (ID INT NOT NULL, `LOCKED` TINYINT(1) NOT NULL, LOCKGRANTED datetime NULL, LOCKEDBY VARCHAR(255) NULL, CONSTRAINT PK_DATABASECHANGELOGLOCK PRIMARY KEY (ID));
= rows 0
= warning 1681: Integer display width is deprecated and will be removed in a future release.
INSERT INTO DATABASECHANGELOGLOCK (ID, `LOCKED`) VALUES (1, 0);
= rows 1
UPDATE DATABASECHANGELOGLOCK SET `LOCKED` = 1, LOCKEDBY = 'me', LOCKGRANTED = NOW() WHERE ID = 1 AND `LOCKED` = 0;
= rows 1
SELECT `LOCKED` FROM DATABASECHANGELOGLOCK WHERE ID=1;
= LOCKED
= 1
ALTER TABLE orders ADD note VARCHAR(100) DEFAULT 'none' NULL, MODIFY amount DECIMAL(12, 2) NOT NULL DEFAULT 0;
= error 1265 01000: Data truncated for column 'amount' at row 3
UPDATE orders SET amount = 0 WHERE amount IS NULL;
= rows 1
ALTER TABLE orders ADD note VARCHAR(100) DEFAULT 'none' NULL, MODIFY amount DECIMAL(12, 2) NOT NULL DEFAULT 0;
= rows 3
SELECT * FROM orders ORDER BY id;
= id | amount | placed | status | customer_id | note
= 1 | 12.50 | 2024-05-06 | OPEN | 1 | none
= 2 | 100.00 | 2024-05-07 | PAID | 1 | none
= 3 | 0.00 | NULL | NULL | NULL | none
