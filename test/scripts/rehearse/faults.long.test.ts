// Each drill must be able to fail. Most of these are the faults of release 0.7.0, put back into our code or into the forked contracts.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { id, parseEther } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { toRpcSource } from "../../../scripts/fork/views.ts";
import { aFundedDao } from "../../committee/jobs/governance/aWatchedDao.ts";
import { aPoolWithALoan } from "../../fixtures/adapters/compoundV2World.ts";
import type { PoolWithALoan } from "../../fixtures/adapters/compoundV2World.ts";
import { sendChecked } from "../../fixtures/adapters/deployCompoundV2.ts";
import { VENUS_NETWORK, toRatio } from "../../fixtures/adapters/deployVenus.ts";
import { SET_FACTOR, aVenusWithALoan } from "../../fixtures/adapters/venusWorld.ts";
import { readRefusal } from "../../fixtures/aGate.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { aWorkplace, rehearseOn } from "../../fixtures/fork/aWorkplace.ts";
import { deployFeed, nameFeeds, passWeeks } from "../../fixtures/fork/feeds.ts";

const addHistory = (
  connection: NetworkConnection,
  { weth, wbtc, usdc, bnb }: Pick<PoolWithALoan, "weth" | "wbtc" | "usdc" | "bnb">,
): Promise<void> =>
  passWeeks(connection, { WETH: weth.feed, WBTC: wbtc.feed, USDC: usdc.feed, LINK: bnb.feed });

async function aCompoundV2() {
  const connection = await aHighChain();
  const world = await aPoolWithALoan(connection);
  await addHistory(connection, world);

  return { ...world, connection, chain: connection.provider, options: ["--pool", world.pool.address] };
}

async function aDao() {
  const connection = await aHighChain();
  const dao = await aFundedDao(connection, { version: "5", clock: "seconds" });

  return {
    ...dao,
    connection,
    chain: connection.provider,
    options: ["--governor", await dao.governor.getAddress()],
  };
}

/** Rehearses the parameters of a gate that has these keys. */
function rehearseFile(
  chain: NetworkConnection["provider"],
  keys: object,
  fault?: Parameters<typeof rehearseOn>[3],
): ReturnType<typeof rehearseOn> {
  const place = aWorkplace();
  const file = join(place.folder, "gate.json");
  writeFileSync(file, JSON.stringify({ chainId: 31_337, committee: { members: [] }, ...keys }));

  return rehearseOn(chain, ["--parameters", file], [], fault).finally(() => {
    place.remove();
  });
}

describe("A rehearsal fails", function () {
  this.timeout(900_000);

  it("if nodes leave a short drain alone until somebody queues it", async () => {
    const { chain, options } = await aDao();

    const { code, failures } = await rehearseOn(chain, options, ["proposals"], {
      file: "committee/jobs/governance/duties.ts",
      right: "states[i] === STATE.succeeded || ",
      wrong: "",
    });

    expect(code).to.equal(1);
    expect(failures.join()).to.contain("did not cancel the drain while it was left unqueued");
  });

  it("if the canceller demands no more than the normal quorum, so that a drain outlives the gate", async () => {
    const { chain, options } = await aDao();
    const canceller = { governor: options[1], risk: { elevatedQuorumBps: 100_00, strictQuorumBps: 100_00 } };
    expect(await readRefusal(rehearseFile(chain, { canceller }))).to.contain("raise no quorum");

    const { drills } = await rehearseFile(
      chain,
      { canceller },
      {
        file: "scripts/deploy/targets/gate/quorum-check.ts",
        right: "mayRefuse && fault !== null",
        wrong: "false",
      },
    );

    expect(drills.proposals.summary).to.contain("The drain was executed");
    expect(drills.gate.failures.join()).to.contain("was executed after the gate's retirement");
  });

  it("before any drill on a governor whose quorum is 0", async () => {
    const { connection, chain, options, governor, enact } = await aDao();
    const { to, data } = await governor.updateQuorumNumerator.populateTransaction(0);
    await enact([{ target: to, data }]);
    await connection.networkHelpers.mine(2);

    const refusal = await readRefusal(rehearseOn(chain, options));
    expect(refusal, refusal).to.contain("has a quorum of 0");
  });

  it("before any drill on a file whose rounds are too long for the source's pace", async () => {
    const connection = await aHighChain();
    const { governor } = await aFundedDao(connection, { version: "5", clock: "blocks" });

    const rehearsal = rehearseFile(connection.provider, {
      oracle: { roundLength: 3_600, maxAge: 7_200 },
      canceller: { governor: governor.target },
    });

    expect(await readRefusal(rehearsal)).to.contain("is shorter than two reporting rounds");
  });

  it("if nodes do not notice that the lifting of one freeze has undone another", async () => {
    const { chain, options } = await aCompoundV2();

    const { failures } = await rehearseOn(chain, options, ["tripled-price"], {
      file: "committee/jobs/tripwires/lifting.ts",
      right: '? "undone"',
      wrong: '? "standing"',
    });

    expect(failures.join()).to.contain("The freeze of WETH was not restored");
  });

  it("if a pause of borrowing deprecates a market, by a rule that the adapter cannot see", async () => {
    const { connection, chain, options, pool, usdc, govern, read } = await aCompoundV2();
    await pool.upgradeTo("deprecating");
    await govern("_setCollateralFactor", usdc.address, 0);
    await sendChecked(usdc.shares, pool.admin, "_setReserveFactor", parseEther("1"));

    // The getter gets the next selector, as if a fork had renamed it.
    const implementation = await read<string>("comptrollerImplementation");
    const selector = Number(id("isDeprecated(address)").slice(0, 10));
    const code = await connection.ethers.provider.getCode(implementation);
    await connection.networkHelpers.setCode(
      implementation,
      code.replaceAll(selector.toString(16), (selector + 1).toString(16)),
    );

    const { report, failures } = await rehearseOn(chain, options, ["rungs"]);

    expect(failures.join()).to.match(/"borrowing off" on WETH makes the sound loan of 0x\w+ liquidatable/);
    expect(report.warnings.join()).to.contain("no isDeprecated()");
  });

  it("if the reader takes Venus's collateral factor for its liquidation threshold", async () => {
    const connection = await aHighChain(VENUS_NETWORK);
    const world = await aVenusWithALoan(connection, "isolated");
    await world.govern(SET_FACTOR, world.weth.address, toRatio(0.7), toRatio(0.8));
    await addHistory(connection, world);

    const { drills } = await rehearseOn(connection.provider, ["--pool", world.pool.address], ["rungs"], {
      file: "committee/pool/compound-v2/book.ts",
      right: "?? { threshold, incentive }",
      wrong: "?? { threshold: collateralFactor, incentive }",
    });

    expect(drills.rungs).to.include({
      outcome: "failed",
      summary: "Breakwater misreads this pool, so no loan can be judged.",
    });
  });

  it("if a reference price is dead on the real chain, although the fork writes rounds into every feed", async () => {
    const { connection, chain, options, ...world } = await aCompoundV2();
    const dead = await deployFeed(connection, "ETH", 2_000n);
    await addHistory(connection, world);

    const { failures } = await rehearseOn(
      chain,
      [...options, ...nameFeeds("--second", { WETH: dead })],
      ["stuck-feed"],
    );

    expect(failures.join()).to.contain("The reference prices of WETH do not work");
  });

  it("if a tripwire notices a wrong price, and the policy allows no freeze", async () => {
    const { chain, options } = await aCompoundV2();

    const { failures } = await rehearseOn(chain, options, ["tripled-price"], {
      file: "scripts/assess/draft/file.ts",
      right: "      ceiling,",
      wrong: 'ceiling: levels ? "borrowOff" : ceiling,',
    });

    expect(failures).to.have.length(1);
    expect(failures[0]).to.contain("A tripwire noticed the wrong price of WBTC, but no freeze came");
  });

  it("if the owner's call does not bring a value back", async () => {
    const { chain, options } = await aCompoundV2();

    const { failures } = await rehearseOn(chain, options, ["values"], {
      file: "scripts/protocols/compound-v2/drills.ts",
      right: "_setMintPaused(address, isPaused)",
      wrong: "_setMintPaused(address, true)",
    });

    expect(failures).to.include("The owner could not restore the supplying of WETH.");
  });
});

describe("A rehearsal on a source that answers with empty logs", function () {
  this.timeout(900_000);

  it("opens its own loans, and warns that the pool's are missing", async () => {
    const { chain, options } = await aCompoundV2();
    const stalled = toRpcSource((method, params) =>
      method === "eth_getLogs" ? Promise.resolve([]) : chain.request({ method, params }),
    );

    const { drills, report } = await rehearseOn(stalled, options, ["rungs"]);

    expect(drills.rungs.notes?.join()).to.contain("the drill opened its own");
    expect(report.warnings.join()).to.contain("name another endpoint in --fork");
  });
});
