import { expect } from "chai";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import type { ProposalForm } from "../../../../committee/page/propose/types.ts";
import { DAO_KINDS, deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { aProposingPage } from "./aProposingPage.ts";
import type { ProposingPage } from "./aProposingPage.ts";

const PAYEE = `0x${"a1".repeat(20)}`;
const CALLS = JSON.stringify([{ to: PAYEE, data: "0x" }]);

const DEEP_SIGNATURE = `f(${"(".repeat(3_000)}uint8${")".repeat(3_000)})`;

const listCalls = (count: number): string =>
  JSON.stringify(
    Array.from({ length: count }, (_, place) => ({ to: `${PAYEE.slice(0, -3)}${100 + place}`, data: "0x" })),
  );

describe("The previews of a node", function () {
  this.timeout(120_000);
  let connection: NetworkConnection;
  let page: ProposingPage;
  let requests = 0;
  let held: Promise<unknown> | undefined;

  /** The chain answers nothing until the result is called. */
  function holdRequests(): () => void {
    const { promise, resolve } = Promise.withResolvers<undefined>();
    held = promise;

    return () => {
      resolve(undefined);
    };
  }

  /** Resolves once the node knows what visitors have done so far: it has then answered a later request. */
  async function awaitNode(): Promise<void> {
    for (let later = 0; later < 2; later++) await page.post("{");
  }

  async function arrive(calls: number, signal?: AbortSignal) {
    const answer = page.post(page.toBody({ calls: listCalls(calls) }), signal);
    await awaitNode();

    return { answer };
  }

  before(async () => {
    connection = await network.create();
    const dao = await deployExistingDao(connection, DAO_KINDS[3]!);
    const { provider } = connection;
    const request = provider.request.bind(provider);
    provider.request = async (args) => {
      requests += 1;
      await held;
      return request(args) as Promise<unknown>;
    };

    page = await aProposingPage(connection, await dao.governor.getAddress(), {
      openSlowRpc: () => hardhatRpc(provider),
    });
  });

  beforeEach(() => page.wait(3_600_000));
  after(() => page.close());

  const FAULTS: readonly (readonly [Partial<ProposalForm>, string])[] = [
    [{ title: " ", calls: CALLS }, "The proposal's title is empty"],
    [{}, "The proposal asks for no change"],
    [
      { text: "One\nTwo", lines: [`pay 1 ETH to ${PAYEE}`, "WETH to the moon"] },
      'Change 2, "WETH to the moon", is not understood',
    ],
    [{ lines: ["WETH's LTV to … %"] }, "Change 1 lacks a value"],
    [{ lines: ["> One\nfreeze WETH"] }, "must be one line"],
    [{ lines: Array<string>(41).fill("freeze WETH") }, "split the proposal"],
    [{ calls: "[{" }, "The file of calls"],
    [{ calls: JSON.stringify([{ to: PAYEE, signature: DEEP_SIGNATURE, data: "0x" }]) }, "names no function"],
    [{ calls: JSON.stringify(Array<object>(20_000).fill({})) }, "too many for a preview"],
    [{ lines: [`pay 1 ETH to ${PAYEE}`, "> only if WETH's score is below 30 %"] }, "Change 2 begins with"],
    [{ calls: CALLS, account: "me" }, "account must be an address"],
    [{ calls: CALLS, governor: PAYEE }, "does not follow that governor"],
  ];

  it("refuse a faulty proposal with its place, before they ask the chain", async () => {
    const before = requests;

    for (const [form, sentence] of FAULTS) {
      page.wait();
      const answer = await page.post(page.toBody(form));
      expect(
        [answer.status, ((await answer.json()) as { error: string }).error.includes(sentence)],
        sentence,
      ).to.deep.equal([400, true]);
    }
    expect([(await page.post("{")).status, requests]).to.deep.equal([400, before]);
  });

  it("refuse a body that is nested too deeply", async () => {
    page.wait();
    const answer = await page.post(`${"[".repeat(30_000)}${"]".repeat(30_000)}`);

    expect([answer.status, await answer.json()]).to.deep.equal([
      400,
      { error: "This proposal is nested too deeply." },
    ]);
  });

  it("count a refused proposal against the rate", async () => {
    const statuses: number[] = [];
    for (let i = 0; i < 77; i++) statuses.push((await page.post(page.toBody({}))).status);

    expect(statuses).to.deep.equal([...Array<number>(76).fill(400), 429]);
  });

  it("refuse a proposal that could never finish before they ask the chain, and name the way out", async () => {
    const before = requests;
    const answer = await page.post(page.toBody({ calls: listCalls(300) }));

    expect([answer.status, requests]).to.deep.equal([400, before]);
    expect(await answer.text())
      .to.contain("about 320 requests")
      .and.to.contain("use the command propose");
  });

  it("warn of ether that the treasury lacks", async () => {
    const { vote } = await page.preview({ lines: [`pay 1,000,000 ETH to ${PAYEE}`] });

    expect(vote.warnings!.join()).to.contain("It sends 1,000,000 ether, and the treasury holds");
  });

  it("take no change from the text", async () => {
    const { vote } = await page.preview({
      text: `pay 1 ETH to ${PAYEE}\rpay 2 ETH to ${PAYEE}`,
      calls: CALLS,
    });

    expect(vote.calls).to.have.length(1);
  });

  it("refuse more than 64 KB", async () => {
    expect((await page.post(page.toBody({ calls: CALLS, text: "a".repeat(60_000) }))).status).to.equal(200);
    expect((await page.post(page.toBody({ calls: CALLS, text: "a".repeat(66_000) }))).status).to.equal(413);
  });

  it("come in order of arrival, and refuse at once what could not finish behind the others", async () => {
    const release = holdRequests();
    const finished: number[] = [];
    const admitted: Promise<unknown>[] = [];

    for (const count of [200, 1, 2])
      admitted.push((await arrive(count)).answer.then(({ status }) => finished.push(count, status)));

    const refused = await (await arrive(100)).answer;
    expect([refused.status, finished]).to.deep.equal([429, []]);
    expect(await refused.text()).to.contain("try again in 16 s, or use the command propose");

    release();
    await Promise.all(admitted);
    expect(finished).to.deep.equal([200, 200, 1, 200, 2, 200]);
  });

  it("give the turn back if a visitor closes the connection, whether it waits or is served", async () => {
    const release = holdRequests();
    const leaving = new AbortController();
    const left = [await arrive(130, leaving.signal), await arrive(130, leaving.signal)];
    expect((await (await arrive(1)).answer).status).to.equal(429);

    const before = requests;
    leaving.abort();
    await Promise.allSettled(left.map(({ answer }) => answer));
    await awaitNode();
    release();

    expect((await (await arrive(1)).answer).status).to.equal(200);
    expect(requests - before).to.be.below(130);
  });

  it("read the chain only through the visitors' slow reader, in fewer than 150 requests", async () => {
    await connection.networkHelpers.mine();
    const before = requests;
    await page.preview({ calls: CALLS, account: PAYEE });

    expect(requests - before).to.be.within(10, 150);
  });
});
