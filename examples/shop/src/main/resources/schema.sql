begin;
-- Replicas start at the same time.
select pg_advisory_xact_lock(1);

-- state: pending, then either paid, or refunding and cancelled
create table if not exists orders (
  id bigint primary key,
  state text not null default 'pending',
  placed timestamptz not null default now(),
  invoiced boolean not null default false);
create table if not exists stock (sku bigint primary key, units int not null default 3);
create table if not exists sales (order_id bigint not null, sku bigint not null);
create table if not exists outbox (order_id bigint not null);
create table if not exists shipments (order_id bigint primary key);
create table if not exists invoices (number bigserial primary key, order_id bigint not null);
commit;
