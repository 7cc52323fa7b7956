import { expect } from "chai";
import { network } from "hardhat";
import { ChainError } from "../../../committee/chain/errors.ts";
import type { RunningNode } from "../../../committee/node/node.ts";
import type { PageState } from "../../../committee/page/types.ts";
import {
  beginNextHour,
  deployCommitteeChain,
  eventually,
  startCommittee,
  startMember,
  statusOf,
} from "../../fixtures/committee/aCommittee.ts";
import type { CommitteeChain, RunningCommittee } from "../../fixtures/committee/aCommittee.ts";
import { hardhatEndpoint } from "../../fixtures/committee/hardhatEndpoint.ts";

/** The node's own jobs go on meanwhile, by the clock. */
const MOST_OWN_REQUESTS = 50;

describe("The requests of a member with visitors", function () {
  this.timeout(300_000);
  let chain: CommitteeChain;
  let others: RunningCommittee;
  let node: RunningNode;
  let requests = 0;
  let isDown = false;
  let push = (): void => undefined;

  async function ask(path: string): Promise<PageState> {
    const response = await fetch(`http://${node.pageAddress!}/api/${path}`);
    const text = await response.text();

    expect(response.status, text).to.equal(200);
    return JSON.parse(text) as PageState;
  }

  /** In one new block. The tabs ask one after another, so that none shares a reading that is under way. */
  async function countRequests(tabs: number): Promise<number> {
    const { networkHelpers } = chain.connection;
    await networkHelpers.mine();
    const block = await networkHelpers.time.latestBlock();
    push();
    await eventually("the node has the block", () => Number(node.head?.number) === block);

    requests = 0;
    for (let tab = 0; tab < tabs; tab++) {
      expect((await ask("state")).block.number).to.equal(block);
      await ask(`history?market=${chain.marketIds[0]!}`);
      await ask("dashboard");
      await ask("timeline");
    }
    return requests;
  }

  before(async () => {
    chain = await deployCommitteeChain(await network.create());
    others = await startCommittee(chain, [1, 2, 3, 4]);

    const endpoint = {
      ...hardhatEndpoint(chain.connection.provider, undefined, () => {
        requests += 1;
        if (isDown) throw new ChainError("NO_ENDPOINT", "The endpoint is down.");
      }),
      pushes: true,
      onHead: (listener: () => void) => void (push = listener),
    };
    const config = {
      chain: { ...chain.addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined },
      page: { listen: "127.0.0.1:0" },
      timing: { pollMs: 1_000 },
    };
    node = await startMember(chain, 0, { hub: others.hub, config, parts: { endpoints: [endpoint] } });

    const round = await beginNextHour(chain);
    await eventually("the round is over", () => {
      const { lastRound } = statusOf(node);
      return lastRound?.round === round && lastRound.outcome !== undefined;
    });
    await others.close();
    await eventually("the past is read", async () => (await ask("state")).outcomes !== null);
  });

  after(() => Promise.all([node.close(), others.close()]));

  it("are as many for 200 tabs as for one", async () => {
    const ofOne = await countRequests(1);
    const ofMany = await countRequests(200);

    process.stdout.write(`Requests in a block: ${ofOne} with one tab, ${ofMany} with 200 tabs.\n`);
    expect(ofMany).to.be.within(1, ofOne + MOST_OWN_REQUESTS);
  });

  it("are counted by method", async () => {
    const metrics = await (await fetch(`http://${node.httpAddress}/metrics`)).text();

    for (const method of ["eth_chainId", "eth_getLogs"])
      expect(metrics).to.include(`breakwater_endpoint_requests_total{host="hardhat",method="${method}"`);
  });

  it("shows what the node knows now beside an older block, while the chain cannot be read", async () => {
    isDown = true;
    push();

    await eventually("the page shows the failing check", async () =>
      (await ask("state")).committee.checks.some(({ name, ok }) => name === "endpoints" && !ok),
    );
  });
});
