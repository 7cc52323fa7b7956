import { expect } from "chai";
import { network } from "hardhat";
import { mintDemoBonds } from "../../scripts/planning/bonds.ts";
import { checkDeployment } from "../../scripts/deploy/checks/deployment.ts";
import type { Finding } from "../../scripts/deploy/checks/deployment.ts";
import { planBreakwater } from "../../scripts/deploy/breakwater.ts";
import { Plan, carryOut, senderOf } from "../../scripts/planning/plan.ts";
import type { Sender, Step } from "../../scripts/planning/plan.ts";
import { deployAave } from "../fixtures/deployAave.ts";
import { modelHashOf, SCHEMA_HASH, someMembers } from "../fixtures/deployOracle.ts";
import { testParameters } from "../fixtures/testParameters.ts";

const KILLS = 100;

/** Park and Miller's generator: the same kills in every run. */
const random = (seed: number) => () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;

describe("carryOut", function () {
  this.timeout(900_000);
  it("C1 ends in the same state, killed a hundred times between two transactions", async () => {
    // One time for all blocks: a state of two runs then differs in nothing that a clock explains.
    const connection = await network.create({ override: { allowBlocksWithSameTimestamp: true } });
    const { ethers, provider, networkHelpers } = connection;
    const parameters = await testParameters();
    const { aave } = await deployAave(connection, parameters);
    const [signer, , dao] = await ethers.getSigners();
    const input = {
      aave,
      parameters,
      members: someMembers(7, 3),
      proposers: [dao!.address],
      models: [0, 1, 2].map((model) => ({
        modelHash: modelHashOf(model),
        schemaHash: SCHEMA_HASH,
        cardUri: "",
      })),
    };
    await mintDemoBonds(connection, input);
    const time = (await networkHelpers.time.latest()) + 1_000;
    const account = await senderOf(signer!);
    const send: Sender["send"] = async (step) => {
      await provider.request({ method: "evm_setNextBlockTimestamp", params: [time] });
      await account.send(step);
    };
    const begin = async () => {
      const plan = new Plan(signer!, "interrupted");
      return { plan, breakwater: await planBreakwater(plan, input, account.address) };
    };
    /** Code and storage of every contract of the plan and of Aave's. */
    const stateOf = ({ contracts }: Plan) =>
      Promise.all(
        [...contracts.map(({ address }) => address), aave.providerAddress, aave.acl.target].map((address) =>
          provider.request({ method: "eth_getProof", params: [address, [], "latest"] }),
        ),
      ).then((proofs) =>
        (proofs as { codeHash: string; storageHash: string }[]).map(({ codeHash, storageHash }) => [
          codeHash,
          storageHash,
        ]),
      );

    const untouched = await networkHelpers.takeSnapshot();
    const whole = await begin();
    const gas = { used: 0, planned: 0 };
    const measured: Sender["send"] = async (step) => {
      await send(step);
      const { gasUsed } = (await ethers.provider.getBlock("latest"))!;
      const planned = (step as Step).gas;
      expect(planned, step.title).to.be.greaterThan(0.8 * Number(gasUsed));
      gas.used += Number(gasUsed);
      gas.planned += planned;
    };
    expect(await carryOut(whole.plan.steps, { ...account, send: measured })).to.deep.equal([]);
    expect(gas.planned / gas.used, "planned gas").to.be.within(0.95, 1.1);
    const expected = await stateOf(whole.plan);

    let kills = 0;
    const chance = random(20_261_224);
    for (let run = 0; kills < KILLS; run++) {
      await untouched.restore();
      const killed: Sender["send"] = async (step) => {
        if (chance() < 1 / 3) throw new Error("Killed before it was sent.");
        await send(step);
        if (chance() < 1 / 3) throw new Error("Killed before anybody learned of it.");
      };
      for (let ended = false; !ended;) {
        const { plan } = await begin();
        try {
          expect(await carryOut(plan.steps, { ...account, send: killed })).to.deep.equal([]);
          ended = true;
        } catch (error) {
          if (!(error as Error).message.startsWith("Killed")) throw error;
          kills += 1;
        }
      }
      expect(await stateOf(whole.plan), `run ${run}`).to.deep.equal(expected);
    }

    const { plan, breakwater } = await begin();
    let sent = 0;
    const count = () => {
      sent += 1;
      return Promise.resolve();
    };
    await carryOut(plan.steps, { ...account, send: count });
    expect(sent, "a repeat has no effect").to.equal(0);
    const subject = { ...input, plan, breakwater, deployer: account.address, fromBlock: 0 };
    const rpc = {
      send: (method: string, params: readonly unknown[]) => provider.request({ method, params: [...params] }),
    };
    const findings: Finding[] = [];
    for await (const finding of checkDeployment({ ...subject, rpc })) findings.push(finding);
    expect(findings.filter(({ differences }) => differences.length > 0)).to.deep.equal([]);
    expect(findings.some(({ what }) => what === "roles of TimelockController")).to.equal(true);
  });
});
