import { Interface, getAddress, id, parseEther } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import type { Fields } from "../../../../committee/alerts/receivers.ts";
import { parseConfig } from "../../../../committee/config.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import type { RunningNode } from "../../../../committee/node/running-node.ts";
import { startSeatlessNode } from "../../../../committee/node/seatless.ts";
import type { PageState } from "../../../../committee/page/types.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import type { DaoKind, DaoProposal } from "../../../fixtures/anExistingDao.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatEndpoint } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Action } from "../../../fixtures/deployGovernance.ts";
import { testClock } from "../../../fixtures/committee/testClock.ts";
import { aReceiver } from "../../alerts/aWebhook.ts";

export const THIEF = getAddress(`0x${id("thief").slice(-40)}`);
export const FRESH_BLOCKS = 20;

const TOKEN = new Interface(["function transfer(address to, uint256 amount)"]);

/** An existing DAO whose timelock holds 100,000 of its tokens, and whose voting power is not new. */
export async function aFundedDao(connection: NetworkConnection, kind: DaoKind) {
  const dao = await deployExistingDao(connection, kind);
  await dao.token.transfer(dao.timelock, parseEther("100000"));
  await connection.networkHelpers.mine(2 * FRESH_BLOCKS);

  const target = await dao.token.getAddress();
  const pay = (tokens: number): Action[] => [
    { target, data: TOKEN.encodeFunctionData("transfer", [THIEF, parseEther(String(tokens))]) },
  ];

  return {
    ...dao,
    pay,
    proposeDrain: (description = "# A small correction") => dao.propose(pay(90_000), description),
    proposeGrant: () => dao.propose(pay(100), "# A grant\nTransfer 100 VOTE to the grantee."),
  };
}

export const KIND = { version: "5", clock: "seconds" } as const;

/** For `loadFixture`. */
export const deployUsualDao = (connection: NetworkConnection) => aFundedDao(connection, KIND);

export type FundedDao = Awaited<ReturnType<typeof aFundedDao>>;

export type ProposalAlert = Fields & { readonly proposalId?: string; readonly class?: string };

/** A webhook, and what it has heard. */
export async function aListener() {
  const { url, heard } = await aReceiver();
  const listAlerts = (): ProposalAlert[] => heard.map(({ body }) => body as unknown as ProposalAlert);

  return {
    url,
    listAlerts,
    listEvents: (proposalId: bigint): string[] =>
      listAlerts().flatMap((alert) => (alert.proposalId === String(proposalId) ? alert.event : [])),
    /** The first alert of this event; about this proposal, if one is named. */
    async hear(event: string, proposalId?: bigint): Promise<ProposalAlert> {
      const find = (): ProposalAlert | undefined =>
        listAlerts().find((alert) => alert.event === event && alert.proposalId === proposalId?.toString());

      await eventually(`${event} is posted`, () => find() !== undefined);
      return find()!;
    },
  };
}

export interface WatchOptions {
  readonly fromBlock?: number;
  readonly governor: string;
  readonly webhook: string | undefined;
  readonly store?: string;
  readonly tamper?: Tamper;
}

/** A node without a seat that watches one governor, and serves its page. */
export function startWatcher({ provider }: NetworkConnection, options: WatchOptions): Promise<RunningNode> {
  const { governor, fromBlock, webhook, store = ":memory:", tamper } = options;
  const json = {
    name: "watcher",
    chain: { chainId: 31_337, rpcUrls: ["http://hardhat"] },
    http: { listen: "127.0.0.1:0" },
    page: { listen: "127.0.0.1:0" },
    store,
    timing: { pollMs: 200, stallMs: 86_400_000 },
    ...(webhook !== undefined && { alerts: { webhook } }),
    proposals: { governors: [{ governor, fromBlock, name: "Harbour" }], freshBlocks: FRESH_BLOCKS },
  };

  return startSeatlessNode(parseConfig(json, "node.json"), {
    clock: testClock,
    log: silentLogger,
    metrics: createMetrics("watcher"),
    endpoints: [hardhatEndpoint(provider, undefined, tamper)],
    store: openSqliteStore(store),
  });
}

export async function readPage({ pageAddress }: RunningNode): Promise<PageState> {
  return (await (await fetch(`http://${pageAddress ?? ""}/api/state`)).json()) as PageState;
}

/** Waits until the node has read every proposal, and shows this one in this state; undefined for not at all. */
export const untilShown = (
  node: RunningNode,
  { id }: DaoProposal,
  state: string | undefined,
): Promise<void> =>
  eventually(`the page shows the proposal as ${state}`, async () => {
    const { votes, missingVotes } = await readPage(node);
    return missingVotes === undefined && votes.find((vote) => vote.id === String(id))?.state === state;
  });
