import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { network } from "hardhat";
import { modelFolder, readManifest } from "../../committee/inference/manifest.ts";
import { readMemberFile } from "../../committee/inference/model.ts";
import { MARKET_KIND } from "../../committee/market/roster.ts";
import { mintDemoBonds } from "../../scripts/deploy/bonds.ts";
import { planBreakwater } from "../../scripts/deploy/breakwater.ts";
import { checkDeployment } from "../../scripts/deploy/check.ts";
import { readNetworkParameters } from "../../scripts/deploy/network-parameters.ts";
import { parseParameters } from "../../scripts/deploy/parameters.ts";
import { Plan, carryOut, senderOf } from "../../scripts/deploy/plan.ts";
import { writeRecord } from "../../scripts/deploy/record.ts";
import { deployAave } from "../fixtures/deployAave.ts";
import { modelHashOf, SCHEMA_HASH, someMembers } from "../fixtures/deployOracle.ts";
import { testParameters } from "../fixtures/testParameters.ts";

/** The manual's example. */
const [, example = ""] = /```json\n("pegs": [^`]+)```/.exec(readFileSync("docs/liquidity.md", "utf8")) ?? [];
const LISTED = JSON.parse(`{${example}}`) as object;
const aFolder = () => mkdtempSync(join(tmpdir(), "forecasts-"));

describe("Peg and Liquidity markets in a deployment", () => {
  it("are listed, recorded and checked, and caps may follow a peg", async () => {
    const connection = await network.create();
    const [deployer] = await connection.ethers.getSigners();
    const supply = {
      ceilingTokens: 9_000,
      minRoomTokens: 100,
      roomBps: 0,
      refillBps: 50_00,
      refillPeriod: 3_600,
    };
    const score = { market: "pegs.USDC", calmBps: 0, alarmBps: 50_00, leastShareBps: 1, silentShareBps: 1 };
    const caps = { USDC: { supply, borrow: null, score } };
    const parameters = parseParameters("example", { ...(await testParameters()), ...LISTED, caps });
    const { aave } = await deployAave(connection, parameters);
    const models = [0, 1, 2].map((i) => ({
      modelHash: modelHashOf(i),
      schemaHash: SCHEMA_HASH,
      cardUri: "",
    }));
    const input = { aave, parameters, members: someMembers(7, 3), proposers: [deployer!.address], models };
    await mintDemoBonds(connection, input);
    const plan = new Plan(deployer!, "forecasts");
    const breakwater = await planBreakwater(plan, input, deployer!.address);
    await carryOut(plan.steps, await senderOf(deployer!));

    const folder = aFolder();
    writeRecord(folder, new Plan(deployer!, "none"), breakwater, { chainId: 1, deployer: "", fromBlock: 0 });
    const record = JSON.parse(readFileSync(join(folder, "deployment.json"), "utf8")) as Record<
      "pegs" | "liquidity",
      { USDC: { marketId: string } }
    >;
    const eventOf = async (id: string) => [...(await breakwater.oracle.marketOf(id))].toSpliced(2, 1);
    const [usdc, pool] = [aave.tokens["USDC"], aave.pool.target];
    expect(await eventOf(record.pegs.USDC.marketId)).to.deep.equal([
      MARKET_KIND.Peg,
      usdc,
      100,
      86_400,
      aave.feeds["USDC"],
    ]);
    expect(await eventOf(record.liquidity.USDC.marketId)).to.deep.equal([
      MARKET_KIND.Liquidity,
      pool,
      500,
      86_400,
      pool,
    ]);
    const { contract, assets } = breakwater.caps!;
    expect((await contract.policyOf(assets[0]!.marketId)).score.marketId).to.equal(record.pegs.USDC.marketId);

    const send = (method: string, params: readonly unknown[]) =>
      connection.provider.request({ method, params });
    const subject = { ...input, plan, breakwater, deployer: deployer!.address, fromBlock: 0, rpc: { send } };
    const findings = [];
    for await (const finding of checkDeployment(subject)) findings.push(finding);
    expect(findings.map(({ what }) => what)).to.include.members([
      "market pegs.USDC",
      "market liquidity.USDC",
    ]);
    expect(findings.flatMap(({ differences }) => differences)).to.deep.equal([]);
  });

  const MODEL = "har-lstm-12h-20";
  const read = (change: object) => {
    const ethereum = JSON.parse(readFileSync("deployments/parameters/ethereum.json", "utf8")) as {
      committee: object;
    };
    const members = someMembers(7, 3).map(({ signer }) => ({ signer, model: MODEL }));
    const file = join(aFolder(), "own.json");
    writeFileSync(
      file,
      JSON.stringify({ ...ethereum, committee: { ...ethereum.committee, members }, ...change }),
    );
    return readNetworkParameters(file);
  };

  it("give the members models with forecasters, and a file without them keeps its hashes", () => {
    const hashesOf = ({ members, models }: ReturnType<typeof read>) => [
      members[0]?.modelHash,
      models[0]?.modelHash,
    ];
    const carrying = readMemberFile(modelFolder(MODEL), { withForecasters: true }).sha256;
    expect(hashesOf(read(LISTED))).to.deep.equal([carrying, carrying]);
    expect(hashesOf(read({}))).to.deep.equal(Array(2).fill(readManifest(modelFolder(MODEL)).sha256));
  });

  it("are refused where no node would score them", () => {
    expect(() => read({ pegs: { USDC: { fallBps: 10 } } })).to.throw(
      "pegs.USDC.fallBps would get no score, since nodes score markets of the kind Peg over 24 hours at thresholds of 50 to 1000 bps, not 10",
    );
    expect(() => read({ liquidity: { FRAX: { freeBps: 500 } } })).to.throw("liquidity.FRAX names no reserve");
  });
});
