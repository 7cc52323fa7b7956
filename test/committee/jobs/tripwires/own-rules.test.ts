import { expect } from "chai";
import { ZeroAddress, ZeroHash, getAddress, id, toBeHex } from "ethers";
import { network } from "hardhat";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import {
  describeOwnAcceptance,
  isAccepted,
} from "../../../../committee/jobs/tripwires/own-rules/accepted.ts";
import { Incidents } from "../../../../committee/jobs/tripwires/incidents.ts";
import { OwnAlerts } from "../../../../committee/jobs/tripwires/own-rules/alerts.ts";
import { CalmTimes } from "../../../../committee/jobs/tripwires/own-rules/calm-times.ts";
import { OwnChains } from "../../../../committee/jobs/tripwires/own-rules/chains.ts";
import {
  describeOwnTrip,
  findOwnFault,
  ownEvidenceIn,
} from "../../../../committee/jobs/tripwires/own-rules/evidence.ts";
import type { OwnTrip } from "../../../../committee/jobs/tripwires/own-rules/evidence.ts";
import { ownRulesSchema } from "../../../../committee/jobs/tripwires/own-rules/rule.ts";
import type { OwnRule } from "../../../../committee/jobs/tripwires/own-rules/rule.ts";
import { OwnSource, toWord } from "../../../../committee/jobs/tripwires/own-rules/source.ts";
import type { OwnReading, Verdict } from "../../../../committee/jobs/tripwires/own-rules/source.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import { messageOf } from "../../../../committee/lib/errors.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { readJsonFile } from "../../../../committee/lib/json-file.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { faultsOf } from "../../../../committee/lib/schema.ts";
import { SLOTS } from "../../../../committee/proposals/simulation/watch.ts";
import { modelNames } from "../../../../committee/scoring/shipped-models.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { draftOwnRules, findProxies } from "../../../../scripts/assess/draft/proxies.ts";
import { readNetworkParameters } from "../../../../scripts/deploy/network-parameters.ts";
import { serveRpc } from "../../../../scripts/local-chain/rpc.ts";
import { addAcceptedGaps } from "../../../fixtures/acceptedGaps.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { deployOracle } from "../../../fixtures/deployOracle.ts";

const { signal } = new AbortController();
const SOMEBODY = `0x${"12".repeat(20)}` as const;
const BASE = { name: "bridge", contract: SOMEBODY, mode: "alert", assets: [] };
const MINT = { event: "Transfer(address indexed, address indexed, uint256)", args: [ZeroAddress] };

const aRule = (keys: object): OwnRule => ownRulesSchema.parse([{ ...BASE, ...keys }])[0]!;

async function aBridge(chainId = 31_337) {
  const { ethers, provider, networkHelpers } = await network.create({ override: { chainId } });
  const token = await ethers.deployContract("DemoToken", ["Bridged", "B", 18]);
  const contract = lowerHex(await token.getAddress());
  const deps = { rpc: hardhatRpc(provider, chainId), signal };
  await networkHelpers.mine(3);

  const watch = (keys: object) => {
    const source = new OwnSource(aRule({ contract, ...keys }));
    return async (): Promise<Verdict> => source.judge(await deps.rpc.head(signal), deps);
  };
  return { ethers, provider, chain: networkHelpers, token, contract, deps, watch };
}

describe("A rule of the DAO's own", () => {
  for (const [fault, keys] of Object.entries({
    'exactly one of "view"': { view: "owner()", slot: 0, changesFrom: 0 },
    'exactly one of "changesFrom"': { view: "owner()" },
    'needs 1 values in "args"': { view: "balanceOf(address)", above: 1 },
    "needs a signature": { view: "owner", above: 1 },
    "other arguments": { view: "ownerOf(string)", args: [1], above: 1 },
    'more "args"': { event: "Upgraded(address)", args: [SOMEBODY] },
    "indexed arguments are not in the data": { event: "Upgraded(address indexed)", changesFrom: SOMEBODY },
    "compares word 1": { ...MINT, word: 1, above: 1 },
    "in quotes if it is large": { slot: 0, above: 1e24 },
    'needs "assets"': { slot: 0, above: 1, mode: "act" },
  }))
    it(`is refused with: ${fault}`, () => {
      expect(faultsOf(ownRulesSchema.safeParse([{ ...BASE, ...keys }]).error!.issues).join()).to.contain(
        fault,
      );
    });

  it("is refused in the parameters for an unknown symbol, and for an asset that it could not freeze", () => {
    const file = "deployments/parameters/ethereum.json";
    const source = readJsonFile(file);
    const members = Array.from("1234567", (digit) => ({
      signer: `0x${digit.repeat(40)}`,
      model: modelNames()[0],
    }));
    const committee = { ...(source.json as { committee: object }).committee, members };
    const read = (symbol: string, more = {}) => {
      const ownRules = [{ ...BASE, slot: 0, changesFrom: 0, mode: "act", assets: [symbol] }];
      return readNetworkParameters(file, {
        ...source,
        json: { ...(source.json as object), committee, ownRules, ...more },
      });
    };
    const { guardian } = source.json as { guardian: Record<string, object> };

    expect(read("WETH").parameters.ownRules).to.have.length(1);
    expect(() => read("WETX")).to.throw('names WETX, which "reserves" lacks');
    expect(() =>
      read("WETH", { guardian: { ...guardian, WETH: { ...guardian["WETH"], emergency: null } } }),
    ).to.throw("cannot freeze WETH");
  });

  it("trips beyond a view's limit once that is confirmed, and not on the limit itself", async () => {
    const { token, chain, watch } = await aBridge();
    const judge = watch({ view: "balanceOf(address)", args: [SOMEBODY], above: "100" });

    await token.mint(SOMEBODY, 100);
    expect(await judge()).to.equal("calm");
    await token.mint(SOMEBODY, 1);
    expect(await judge()).to.equal("unconfirmed");
    await chain.mine(2);
    expect(await judge()).to.include({ value: toWord(101n) });
  });

  it("trips on a slot that changed before the node started", async () => {
    const { contract, chain, watch } = await aBridge();
    const rule = { slot: SLOTS.admin, changesFrom: 0 };
    expect(await watch(rule)()).to.equal("calm");

    await chain.setStorageAt(contract, SLOTS.admin, toBeHex(SOMEBODY, 32));
    await chain.mine(3);
    expect(await watch(rule)()).to.include({ value: toWord(SOMEBODY) });
  });

  it("is neither calm nor tripped where its contract is missing or reverts", async () => {
    const { watch } = await aBridge();
    const missing = [{ slot: 0, changesFrom: 0 }, { view: "owner()", changesFrom: 0 }, MINT];

    for (const keys of missing)
      expect(await watch({ ...keys, contract: SOMEBODY })().catch(messageOf)).to.contain("no contract");
    expect(await watch({ view: "owner()", changesFrom: 1 })().catch(() => "unread")).to.equal("unread");
  });

  it("trips for a day on an event beyond its limit, also on a node that was down", async () => {
    const { token, chain, watch } = await aBridge();
    const rule = { ...MINT, above: 100 };
    const judge = watch(rule);

    await token.mint(SOMEBODY, 100);
    await token.mint(SOMEBODY, 500);
    await chain.mine(1);
    expect(await judge()).to.equal("calm");

    await chain.mine(100, { interval: 600 });
    expect(await judge())
      .to.include({ value: toWord(500n) })
      .and.deep.equal(await watch(rule)());
    await chain.time.increase(86_400);
    expect([await judge(), await watch(rule)()]).to.deep.equal(["calm", "calm"]);
  });

  it("stays blind after an event that lacks the word which its signature promises", async () => {
    const { token, chain, watch } = await aBridge();
    const judge = watch({ event: "Transfer(address, address, uint256)", word: 2, above: 100 });

    await token.mint(SOMEBODY, 500);
    for (let reading = 0; reading < 3; reading++) {
      await chain.mine(200);
      expect(await judge().catch(messageOf)).to.contain("gives no word 2");
    }
  });

  it("is accepted only as the voters saw it: not clearly worse, and not after it has been calm", async () => {
    const connection = await network.create();
    const { ethers, provider } = connection;
    const [dao] = await ethers.getSigners();
    const { oracle } = await deployOracle(ethers);
    const guardian = lowerHex(
      await (await ethers.deployContract("PauseGuardian", [oracle, dao, ZeroAddress])).getAddress(),
    );
    const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
    const gaps = await addAcceptedGaps(connection, dao);
    const reader = hardhatRpc(provider);

    const accept = async (keys: object, seen: bigint) => {
      const own = aRule({ slot: 0, ...keys });
      const tripAt = (value: bigint, at: number) => ({
        own,
        asset: SOMEBODY,
        reading: { block: 1, hash: toWord(0n), at, value: toWord(value) },
      });
      const [, printed = ""] = /\((.*)\)/.exec(describeOwnAcceptance(tripAt(seen, 1_000), guardian))!;
      await gaps.acceptGap(...(printed.split(", ") as [string, string, string, string, string, string]));

      const pinned = { reader, multicall, blockHash: (await reader.head(signal)).hash, signal };
      return (value: bigint, calmAt = 900, at = 2_000) =>
        isAccepted({ ...tripAt(value, at), calmAt }, guardian, pinned);
    };

    for (const unit of [1n, 10n ** 18n, 10n ** 70n]) {
      const above = await accept({ above: String(100n * unit) }, 200n * unit);
      expect([await above(210n * unit), await above(210n * unit + 1n)]).to.deep.equal([true, false]);
      expect([await above(200n * unit, 1_500), await above(200n * unit, 900, 3e6)]).to.deep.equal([
        false,
        false,
      ]);

      const below = await accept({ below: String(100n * unit) }, 50n * unit);
      expect([await below(45n * unit), await below(45n * unit - 1n)]).to.deep.equal([true, false]);
    }

    const changed = await accept({ changesFrom: false }, 1n);
    expect([await changed(1n), await changed(2n), await changed(1n, 1_500)]).to.deep.equal([
      true,
      false,
      false,
    ]);
  });

  it("remembers across a restart when it became calm", () => {
    const store = openSqliteStore(":memory:");
    const rule = aRule({ slot: 0, above: 100 });
    const times = new CalmTimes(store);

    times.note(rule, 1_000, false);
    times.note(rule, 1_024, false);
    times.note(rule, 500, false);
    expect(new CalmTimes(store).of(rule)).to.equal(1_024);
    store.close();
  });

  it("forgets an event that was reorganised away", async () => {
    const { token, chain, watch } = await aBridge();
    const judge = watch(MINT);
    const before = await chain.takeSnapshot();

    await token.mint(SOMEBODY, 1);
    await chain.mine(2);
    expect(await judge()).to.have.property("hash");
    await before.restore();
    await chain.mine(4);
    expect(await judge()).to.equal("calm");
  });

  it("is signed for a peer only with the same terms, and with a value that the own endpoint confirms", async () => {
    const { token, chain, contract, deps, watch } = await aBridge();
    const keys = { contract, view: "totalSupply()", above: 100 };
    await token.mint(SOMEBODY, 500);
    await chain.mine(2);
    const earlier = (await watch(keys)()) as OwnReading;
    await chain.mine(1);

    const reading = await watch(keys)();
    const trip = {
      watcher: { plan: { pool: SOMEBODY } },
      asset: SOMEBODY,
      at: 1,
      own: aRule(keys),
      reading,
      source: deps,
    } as unknown as OwnTrip;
    const check = (peers: Partial<OwnTrip>) => {
      const reason = describeOwnTrip({ ...trip, ...peers });
      return findOwnFault(reason, ownEvidenceIn(reason)!, [trip]);
    };

    expect(await check({ reading: earlier })).to.equal(null);
    expect(await check({ reading: { ...earlier, value: toWord(900n) } })).to.contain("the value is");
    expect(await check({ reading: { ...earlier, value: toWord(1n) } })).to.contain("does not trip");
    expect(await check({ reading: { ...earlier, hash: ZeroHash as never } })).to.contain(`not ${ZeroHash}`);
    expect(await check({ reading: { ...earlier, block: earlier.block + 3 } })).to.contain("not confirmed");
    expect(await check({ own: aRule({ ...keys, above: 1 }) })).to.contain("does not ask for a freeze");
    expect(await check({ asset: contract })).to.contain("does not ask for a freeze");
  });

  it("reads no other chain whose endpoint is missing, of another chain or behind", async () => {
    const { provider, deps } = await aBridge(10);
    const server = await serveRpc(provider, 0);
    const rpcUrls = [`http://127.0.0.1:${server.port}`];
    const config = aConfig({ tripwires: { chains: [10, 56].map((chainId) => ({ chainId, rpcUrls })) } });
    const chains = new OwnChains({ config, rpc: deps.rpc, clock: systemClock, log: silentLogger });
    const head = await deps.rpc.head(signal);
    const read = (chainId: number, later = 0n) =>
      chains.readHead({ chainId }, { ...head, timestamp: head.timestamp + later }, signal).catch(messageOf);

    try {
      expect(await read(10)).to.deep.equal(head);
      expect(await read(10, 301n)).to.contain("301 seconds old");
      expect(await read(56)).to.contain("An endpoint of chain 56 serves chain 10");
      expect(await read(100)).to.contain("Chain 100 has no endpoint");
    } finally {
      chains.close();
      await server.close();
    }
  });

  it("keeps its alert while it is blind and across a restart, and ends it once the source is calm", () => {
    const rule = aRule({ slot: 0, changesFrom: 0 });
    const events: string[] = [];
    const start = (open: readonly string[]) => {
      const outbox = {
        open: open.map((one) => ({ fields: { rule: one } })),
        add: (event: string) => events.push(event),
      };
      const deps = {
        log: silentLogger,
        metrics: createMetrics("test"),
        guardian: undefined,
        listWatchers: () => [],
        incidents: new Incidents(openSqliteStore(":memory:"), silentLogger),
      };
      const alerts = new OwnAlerts({ ...deps, outbox: outbox as never }, [rule]);

      return (timestamp: bigint, verdict: Verdict | null): string[] => {
        alerts.follow([{ rule, verdict, fault: null, isBlind: verdict === null }], {
          number: 1n,
          timestamp,
        } as Block);
        return events.splice(0);
      };
    };
    const at = (value: bigint): OwnReading => ({ block: 1, hash: toWord(0n), at: 0, value: toWord(value) });

    const see = start([]);
    expect([see(0n, at(1n)), see(700n, at(1n)), see(800n, at(2n))]).to.deep.equal([
      ["tripwire.tripped"],
      [],
      ["tripwire.tripped"],
    ]);
    expect([see(900n, "calm"), see(9_000n, null)]).to.deep.equal([[], ["tripwire.blind"]]);

    const again = start(["own:bridge", "unread:bridge"]);
    expect(again(9_100n, null)).to.deep.equal([]);
    expect(again(9_200n, "calm")).to.deep.equal(["tripwire.sighted", "tripwire.cleared"]);
  });

  it("is one incident across a restart, and says after its end that its freeze was lifted", () => {
    const rule = aRule({ slot: 0, changesFrom: 0, mode: "act", assets: [SOMEBODY] });
    const subject = { pool: "0x01", asset: rule.assets[0]! } as const;
    const watcher = { plan: subject, survey: { assets: [{ ...subject, name: "LINK" }], liftOf: () => [] } };
    const store = openSqliteStore(":memory:");
    const start = () => {
      const incidents = new Incidents(store, silentLogger);
      const deps = {
        log: silentLogger,
        metrics: createMetrics("test"),
        outbox: { open: [], add: () => undefined },
      };
      const alerts = new OwnAlerts(
        { ...deps, incidents, guardian: SOMEBODY, listWatchers: () => [watcher] } as never,
        [rule],
      );
      const see = (timestamp: bigint, verdict: Verdict): void => {
        alerts.follow([{ rule, verdict, fault: null, isBlind: false }], {
          number: timestamp,
          timestamp,
        } as Block);
      };

      return { incidents, alerts, see };
    };
    const trip: OwnReading = { block: 1, hash: toWord(0n), at: 0, value: toWord(1n) };
    start().see(100n, trip);

    const { incidents, alerts, see } = start();
    expect(incidents.listEarlier(new Map([[subject.pool, 9_000]]))[0]).to.include({
      time: 100,
      isActive: true,
    });
    see(9_000n, trip);
    expect([
      incidents.listEarlier(new Map([[subject.pool, 9_000]])),
      alerts.all.map(({ time }) => time),
    ]).to.deep.equal([[], [100]]);

    alerts.conclude(alerts.episodes[0]!, subject.pool, subject.asset, {
      kind: "frozen",
      sentence: "Frozen.",
    });
    see(10_000n, "calm");
    expect(incidents.ended[0]).to.include({ time: 100, isActive: false, isFrozen: true });

    incidents.endFreeze(subject, "Lifted.");
    expect(incidents.ended[0]).to.include({ isFrozen: false, outcome: "Lifted." });
  });

  it("is drafted for the code and the admin of a proxy, and for no other token", async () => {
    const { ethers, chain, contract, deps, watch } = await aBridge();
    const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
    const plain = lowerHex(await (await ethers.deployContract("DemoToken", ["P", "P", 18])).getAddress());
    await chain.setStorageAt(contract, id("org.zeppelinos.proxy.implementation"), toBeHex(plain, 32));
    await chain.setStorageAt(contract, id("org.zeppelinos.proxy.admin"), toBeHex(SOMEBODY, 32));
    await chain.mine(1);

    const reserves = [
      { name: "USDC", token: contract },
      { name: "PLAIN", token: plain },
    ];
    const at = { reader: deps.rpc, multicall, blockHash: (await deps.rpc.head(signal)).hash, signal };
    const rules = draftOwnRules(await findProxies(reserves, deps, at), reserves);

    expect(rules).to.have.length(2);
    expect(rules[0]).to.deep.include({
      name: "USDC code",
      changesFrom: getAddress(plain),
      mode: "alert",
      assets: ["USDC"],
    });
    expect(rules[1]).to.include({ name: "USDC admin", changesFrom: SOMEBODY });
    for (const rule of rules) expect(await watch({ ...rule, assets: [] })()).to.equal("calm");
  });
});
