create table if not exists fills (
  number     bigint primary key,
  request_id varchar(64) not null,
  account    varchar(64) not null,
  symbol     varchar(64) not null,
  quantity   bigint not null,
  position   bigint not null
);

-- One row: the last output whose fill is in the table above.
create table if not exists stream_position (
  id     int primary key,
  number bigint not null,
  epoch  bigint not null
);

insert into stream_position select 1, 0, 0 where not exists (select * from stream_position);
