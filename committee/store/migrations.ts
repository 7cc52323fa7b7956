// Every earlier form of the store ends here: the code that reads and writes it knows only the newest.
import type { DatabaseSync } from "node:sqlite";
import { inflateRawSync } from "node:zlib";
import { pack } from "./packing.ts";

/** An entry without assets gets one row, with the empty text as its asset. */
const INDEX_ENTRY_ASSETS = `INSERT INTO timeline_assets
  SELECT DISTINCT entry.id, value, pool FROM timeline AS entry, json_each('["' || replace(entry.assets, ',', '","') || '"]')`;

/** A store of version 11 may have any of these tables, because releases 0.8.0 and 0.9.0 made them on first use. */
const CREATE_TIMELINE = `
  CREATE TABLE IF NOT EXISTS timeline (
    id TEXT PRIMARY KEY, block INTEGER NOT NULL, block_hash TEXT, time INTEGER NOT NULL, tx TEXT,
    pool TEXT, assets TEXT NOT NULL, json TEXT NOT NULL
  ) STRICT;
  DROP INDEX IF EXISTS timeline_filters;
  CREATE INDEX IF NOT EXISTS timeline_pools ON timeline (pool, id);
  CREATE INDEX IF NOT EXISTS timeline_blocks ON timeline (block);

  -- A row for each asset of an entry, so that a filter by asset has an index.
  CREATE TABLE IF NOT EXISTS timeline_assets (
    id TEXT NOT NULL REFERENCES timeline ON DELETE CASCADE, asset TEXT NOT NULL, pool TEXT, PRIMARY KEY (id, asset)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS timeline_assets_ids ON timeline_assets (asset, id);
  CREATE INDEX IF NOT EXISTS timeline_assets_pools ON timeline_assets (asset, pool, id);
  ${INDEX_ENTRY_ASSETS} WHERE NOT EXISTS (SELECT 1 FROM timeline_assets);
  CREATE TRIGGER IF NOT EXISTS timeline_added AFTER INSERT ON timeline
  BEGIN ${INDEX_ENTRY_ASSETS} WHERE entry.id = new.id; END;

  CREATE TABLE IF NOT EXISTS timeline_values (
    id TEXT NOT NULL REFERENCES timeline ON DELETE CASCADE, setting TEXT NOT NULL, former REAL, value REAL NOT NULL,
    PRIMARY KEY (setting, id)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS timeline_values_ids ON timeline_values (id);
  CREATE TABLE IF NOT EXISTS timeline_progress (id INTEGER PRIMARY KEY CHECK (id = 0), json TEXT NOT NULL) STRICT;`;

const INDEX_LOSS_ASSETS = `INSERT INTO timeline_loss_assets
  SELECT DISTINCT loss.id, value ->> 'asset', pool, kind, hour FROM timeline_losses AS loss, json_each(loss.assets)`;

const CREATE_LOSSES = `
  CREATE TABLE IF NOT EXISTS timeline_losses (
    id TEXT PRIMARY KEY, pool TEXT NOT NULL, kind TEXT NOT NULL, block INTEGER NOT NULL, time INTEGER NOT NULL,
    hour INTEGER NOT NULL, tx TEXT NOT NULL, assets TEXT NOT NULL, unit TEXT, amount REAL, cost REAL
  ) STRICT;
  CREATE INDEX IF NOT EXISTS timeline_losses_hours ON timeline_losses (hour, pool, kind);
  CREATE INDEX IF NOT EXISTS timeline_losses_blocks ON timeline_losses (block);
  CREATE INDEX IF NOT EXISTS timeline_losses_pools ON timeline_losses (pool, hour, kind);

  -- A row for each asset of a loss, so that a filter by asset has an index.
  CREATE TABLE IF NOT EXISTS timeline_loss_assets (
    id TEXT NOT NULL REFERENCES timeline_losses ON DELETE CASCADE, asset TEXT NOT NULL, pool TEXT NOT NULL,
    kind TEXT NOT NULL, hour INTEGER NOT NULL, PRIMARY KEY (id, asset)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS timeline_loss_assets_hours ON timeline_loss_assets (asset, hour, kind);
  CREATE INDEX IF NOT EXISTS timeline_loss_assets_pools ON timeline_loss_assets (asset, pool, hour, kind);
  ${INDEX_LOSS_ASSETS} WHERE NOT EXISTS (SELECT 1 FROM timeline_loss_assets);
  CREATE TRIGGER IF NOT EXISTS timeline_losses_added AFTER INSERT ON timeline_losses
  BEGIN ${INDEX_LOSS_ASSETS} WHERE loss.id = new.id; END;`;

/**
 * Release 0.8.0 read no losses, so `lossesNext` is missing or behind where it wrote last. With `first` after `next`, no block
 * counts as read, and the node reads the past again. The entries stay meanwhile.
 */
const REREAD_MISSED_LOSSES = `
  UPDATE timeline_progress SET json = json_set(json, '$.first', CAST((json ->> 'next') + 1 AS TEXT))
  WHERE json ->> 'lossesNext' IS NOT json ->> 'next';
  UPDATE timeline_progress SET json = json_remove(json, '$.lossesNext');`;

/** The newest pruned claim of each key stays, without its observation, and this trigger refuses every claim before it. */
const REFUSE_PRUNED_ROUNDS = `
  CREATE TRIGGER IF NOT EXISTS refuse_pruned_rounds BEFORE INSERT ON signed
  WHEN EXISTS (
    SELECT 1 FROM signed WHERE domain = NEW.domain AND signer = NEW.signer AND round > NEW.round AND observation = ''
  )
  BEGIN SELECT RAISE(IGNORE); END;`;

/** Notes were the borrowers of a pool that is named by a hash and searched up to block 0. A real book like that is read anew. */
const NOTE_POOLS = "SELECT pool FROM searched_pools WHERE up_to = 0 AND length(pool) = 66";

const MOVE_NOTES = `
  CREATE TABLE notes (topic TEXT NOT NULL, slot TEXT NOT NULL, json TEXT NOT NULL, PRIMARY KEY (topic, slot)) STRICT;
  INSERT INTO notes SELECT pool, borrower, account FROM borrowers WHERE pool IN (${NOTE_POOLS}) AND account IS NOT NULL;
  DELETE FROM borrowers WHERE pool IN (${NOTE_POOLS});
  DELETE FROM searched_pools WHERE pool IN (${NOTE_POOLS});`;

/** A topic is a hash, so a note about a freeze is known by its keys. `json_insert` leaves alone what is there. */
const COMPLETE_FREEZE_NOTES = `
  UPDATE notes SET json = json_insert(json, '$.frozen.later', json('[]'), '$.frozen.seenAt', NULL)
  WHERE CASE WHEN json_valid(json) THEN json_type(json, '$.frozen.standing') = 'object' END;`;

const ZSTANDARD_MAGIC = "x'28b52ffd'";

const REPACK_DEFLATED_TEXTS = `
  UPDATE grounds SET json = repack(json) WHERE substr(json, 1, 4) != ${ZSTANDARD_MAGIC};
  UPDATE past SET json = repack(json) WHERE substr(json, 1, 4) != ${ZSTANDARD_MAGIC};`;

/** A write-off named only its debt. An id begins with the block and the log's index, and a liquidation's last asset is its debt. */
const ADD_COLLATERAL_TO_WRITE_OFFS = `
  UPDATE timeline_losses AS lost SET assets = (
    SELECT json_group_array(json(value)) FROM (
      SELECT value FROM json_each((
        SELECT json_remove(sale.assets, '$[#-1]') FROM timeline_losses AS sale
        WHERE sale.block = lost.block AND sale.tx = lost.tx AND sale.pool = lost.pool AND sale.kind = 'liquidation'
          AND sale.id >= substr(lost.id, 1, 19)
        ORDER BY sale.id LIMIT 1
      ))
      UNION SELECT value FROM json_each(lost.assets)
    )
  ) WHERE kind = 'write-off';
  DELETE FROM timeline_loss_assets WHERE kind = 'write-off';
  ${INDEX_LOSS_ASSETS} WHERE kind = 'write-off';`;

/** One entry per version of the schema. An entry that has been released never changes. */
const MIGRATIONS: readonly string[] = [
  `CREATE TABLE signed (
     domain TEXT NOT NULL, signer TEXT NOT NULL, round INTEGER NOT NULL,
     digest TEXT NOT NULL, observation TEXT NOT NULL,
     PRIMARY KEY (domain, signer, round)
   ) STRICT;
   CREATE TABLE sent (
     id INTEGER PRIMARY KEY, round INTEGER NOT NULL, nonce INTEGER NOT NULL, hash TEXT NOT NULL,
     max_fee TEXT NOT NULL, max_priority_fee TEXT NOT NULL
   ) STRICT;
   CREATE TABLE observations (
     round INTEGER NOT NULL, member INTEGER NOT NULL, digest TEXT NOT NULL, payload TEXT NOT NULL,
     PRIMARY KEY (round, member, digest)
   ) STRICT;
   CREATE TABLE outcomes (
     market TEXT NOT NULL, round INTEGER NOT NULL, happened INTEGER NOT NULL,
     PRIMARY KEY (market, round)
   ) STRICT;`,
  `CREATE TABLE calibration (
     model TEXT NOT NULL, market TEXT NOT NULL, state TEXT NOT NULL,
     PRIMARY KEY (model, market)
   ) STRICT;`,
  // The state of the nearer horizon goes on; the farther one's begins.
  `UPDATE calibration SET state = json_object('near', json(state), 'far', NULL);`,
  // What the ledger's keeping needs beside the observations, and a lane for what is sent.
  `CREATE TABLE kept_rounds (
     round INTEGER PRIMARY KEY, observed_at INTEGER NOT NULL, block_number INTEGER NOT NULL,
     block_hash TEXT NOT NULL, config_digest TEXT NOT NULL, committee_digest TEXT NOT NULL,
     markets_digest TEXT NOT NULL, members TEXT NOT NULL, closed INTEGER NOT NULL
   ) STRICT;
   CREATE INDEX kept_rounds_open ON kept_rounds (closed, round);
   CREATE TABLE searched (id INTEGER PRIMARY KEY CHECK (id = 0), block INTEGER NOT NULL) STRICT;
   ALTER TABLE sent ADD COLUMN lane TEXT NOT NULL DEFAULT 'home';`,
  // Tables of their own: nothing about proposals can stand in the way of a claim of the markets' rounds, or for it.
  `CREATE TABLE signed_proposals (
     domain TEXT NOT NULL, signer TEXT NOT NULL, market TEXT NOT NULL, round INTEGER NOT NULL,
     digest TEXT NOT NULL, observation TEXT NOT NULL,
     PRIMARY KEY (domain, signer, market, round)
   ) STRICT;
   CREATE TABLE proposal_scores (
     market TEXT PRIMARY KEY, round INTEGER NOT NULL, explanation_root TEXT NOT NULL,
     score TEXT NOT NULL, snapshot TEXT NOT NULL
   ) STRICT;`,
  // Whoever owed a lending pool something, found once from all its events, with the account where it need not be read again.
  `CREATE TABLE borrowers (
     pool TEXT NOT NULL, borrower TEXT NOT NULL, account TEXT, PRIMARY KEY (pool, borrower)
   ) STRICT;
   CREATE TABLE searched_pools (pool TEXT PRIMARY KEY, up_to INTEGER NOT NULL) STRICT;`,
  // What the own scores of the newest rounds rest on, so that anybody can compute them again.
  `CREATE TABLE grounds (round INTEGER PRIMARY KEY, json BLOB NOT NULL) STRICT;`,
  // The markets' past as an oracle's events tell it, so that they are read once.
  `CREATE TABLE past (oracle TEXT PRIMARY KEY, json BLOB NOT NULL) STRICT;`,
  // A proposal's snapshots by round: an unchanged score is not sent again, so the one on chain may be days old.
  `CREATE TABLE proposal_snapshots (
     market TEXT NOT NULL, round INTEGER NOT NULL, snapshot TEXT NOT NULL, PRIMARY KEY (market, round)
   ) STRICT;
   INSERT INTO proposal_snapshots SELECT market, round, snapshot FROM proposal_scores;`,
  // Signed forecasts of a candidate model, until ShadowLedger has counted them.
  `CREATE TABLE shadow_forecasts (round INTEGER PRIMARY KEY, json TEXT NOT NULL) STRICT;`,
  // The call of an emergency order that was sent, as JSON: a private mempool does not show it after a restart.
  `ALTER TABLE sent ADD COLUMN order_call TEXT;`,
  // What version 11 made on first use, or held in several forms.
  [
    CREATE_TIMELINE,
    CREATE_LOSSES,
    REREAD_MISSED_LOSSES,
    REFUSE_PRUNED_ROUNDS,
    MOVE_NOTES,
    COMPLETE_FREEZE_NOTES,
    REPACK_DEFLATED_TEXTS,
  ].join(""),
  ADD_COLLATERAL_TO_WRITE_OFFS,
];

export const STORE_VERSION = MIGRATIONS.length;

/** Brings a store from one version to a later one in a single transaction. If that fails, closing the store leaves it as it was. */
export function migrate(db: DatabaseSync, from: number, to = STORE_VERSION): void {
  if (from === to) return;

  db.function("repack", (bytes) => repack(bytes as Uint8Array));
  db.exec(`BEGIN IMMEDIATE; ${MIGRATIONS.slice(from, to).join("\n")} PRAGMA user_version = ${to}; COMMIT;`);
}

/** A damaged text stays as it is, so that it fails only its own reader and not the node's start. */
function repack(deflated: Uint8Array): Uint8Array {
  try {
    return pack(inflateRawSync(deflated).toString());
  } catch {
    return deflated;
  }
}
