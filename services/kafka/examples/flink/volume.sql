-- Trades, volume and the volume-weighted price of each instrument, from all events that the topic has now.
CREATE TABLE events (
  `sequence` BIGINT,
  `type` STRING,
  `data` ROW<
    instrument_id INT,
    price_ticks BIGINT,
    quantity_lots BIGINT,
    instrument ROW<instrument_id INT, symbol STRING>
  >
) WITH (
  'connector' = 'kafka',
  'topic' = 'calx.events',
  'properties.bootstrap.servers' = '${servers}',
  'properties.isolation.level' = 'read_committed',
  'scan.startup.mode' = 'earliest-offset',
  'scan.bounded.mode' = 'latest-offset',
  'format' = 'json'
);

CREATE TEMPORARY VIEW trades AS
SELECT `sequence`, e.`data`.instrument_id AS id, e.`data`.price_ticks AS price_ticks, e.`data`.quantity_lots AS lots
FROM events e WHERE `type` = 'trade';

-- State images repeat listings, and the id of an expired instrument is reused. So a listing lasts until the next with its id.
CREATE TEMPORARY VIEW listings AS
SELECT id, symbol, `sequence` AS since, LEAD(`sequence`) OVER (PARTITION BY id ORDER BY `sequence`) AS replaced
FROM (
  SELECT `sequence`, e.`data`.instrument.instrument_id AS id, e.`data`.instrument.symbol AS symbol
  FROM events e WHERE e.`data`.instrument.symbol IS NOT NULL
);

SELECT symbol, COUNT(*) AS trades, SUM(lots) AS lots,
  CAST(CAST(SUM(price_ticks * lots) AS DECIMAL(28, 6)) / SUM(lots) AS DECIMAL(18, 4)) AS vwap_ticks
FROM trades t JOIN listings l
  ON t.id = l.id AND t.`sequence` > l.since AND (l.replaced IS NULL OR t.`sequence` < l.replaced)
GROUP BY symbol;
