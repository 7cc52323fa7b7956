import { expect } from "chai";
import { network } from "hardhat";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import type { SnapshotTaker } from "../../../committee/scoring/snapshot.ts";
import { createReserveReader } from "../../../committee/pool/aave/liquidity.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { USDC, WETH } from "../../fixtures/deployCaps.ts";
import { deployStewardOnAave } from "../../fixtures/deployStewardOnAave.ts";

const NEVER = new AbortController().signal;
const BLOCKS_AN_HOUR = 60;
const NO_FEEDS = { last: null, take: () => Promise.resolve({}) } as unknown as SnapshotTaker;

const connection = await network.create();
const { ethers, networkHelpers } = connection;

/** The real Aave's USDC is 80 % free from 250 hours ago, 50 % from 100 hours ago, and 20 % from 10 hours ago. */
async function aDrainingReserve() {
  const { aave, pool, lender, borrower, supply } = await deployStewardOnAave(connection);
  const usdc = lowerHex(aave.tokens["USDC"]!);
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());

  await supply("USDC", lender, 100_000n * USDC);
  await supply("WETH", borrower, 2_000n * WETH);

  for (const [tokens, hours] of [
    [20_000n, 150],
    [30_000n, 90],
    [30_000n, 10.5],
  ] as const) {
    await aave.pool.connect(borrower).borrow(usdc, tokens * USDC, 2, 0, borrower);
    await networkHelpers.mine(hours * BLOCKS_AN_HOUR, { interval: 60 });
  }

  return { multicall, reserve: { id: usdc, target: lowerHex(pool), subject: usdc } };
}

/** A reader of so many hours, whose endpoint serves `endpoint.searches` more searches for events. */
async function aReader(hours: number) {
  const { multicall, reserve } = await networkHelpers.loadFixture(aDrainingReserve);
  const whole = hardhatRpc(connection.provider);
  const endpoint = { searches: Infinity };

  const send = ((method: string, ...rest: [never, never]) =>
    method === "eth_getLogs" && --endpoint.searches < 0
      ? Promise.reject(new Error("The endpoint is down."))
      : whole.send(method, ...rest)) as Rpc["send"];
  const rpc = Object.assign(Object.create(whole) as Rpc, {
    send,
    block: whole.block.bind(whole),
    call: whole.call.bind(whole),
  });

  const withReserves = createReserveReader({ rpc, multicall, log: silentLogger, hours });
  const taker = withReserves(NO_FEEDS, [reserve], { ms: 60_000, clock: systemClock });

  /** The free share in whole per cent, the newest hour first. */
  const read = async () => {
    const { reserves } = await taker.take(await whole.head(NEVER), NEVER);
    const free = reserves!.get(reserve.id) as readonly (number | null)[];
    return free.map((bps) => bps && Math.round(bps / 100)).toReversed();
  };

  return { endpoint, read };
}

const times = <T>(count: number, value: T): T[] => Array<T>(count).fill(value);
const WEEK = [...times(11, 20), ...times(90, 50), ...times(67, 80)];

describe("A reserve's past hours", () => {
  it("follow from the pool's events for a week, also where the event before an hour is days older", async () => {
    const { read } = await aReader(168);

    expect(await read()).to.deep.equal(WEEK);
  });

  it("are unknown for the day's forecaster where the last event before them is more than two days old", async () => {
    const { read } = await aReader(24);

    expect(await read()).to.deep.equal([...times(11, 20), ...times(13, null)]);
  });

  it("stay unknown where the endpoint fails, and the next round reads only what is missing", async () => {
    const { read, endpoint } = await aReader(168);

    endpoint.searches = 5;
    expect(await read()).to.deep.equal([...WEEK.slice(0, 101), ...times(67, null)]);

    endpoint.searches = 7;
    expect(await read()).to.deep.equal(WEEK);

    endpoint.searches = 0;
    expect(await read()).to.deep.equal(WEEK);
    expect(endpoint.searches).to.equal(0);
  });
});
