import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { startPage } from "../../../../committee/page/listener.ts";
import type { PageInput } from "../../../../committee/page/listener.ts";
import type { PageState } from "../../../../committee/page/types.ts";
import type { ProposingDeps } from "../../../../committee/page/propose/daos.ts";
import { addProposing } from "../../../../committee/page/propose/routes.ts";
import type { ProposalForm, Preview, VoteRecord } from "../../../../committee/page/propose/types.ts";
import { readDao } from "../../../../committee/proposals/chain/dao.ts";
import type { Dao } from "../../../../committee/proposals/chain/dao.ts";
import { createGovernorLog } from "../../../../committee/proposals/chain/governor-log.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "../../../fixtures/endpoints/withProviders.ts";

type Settings = Partial<Omit<ProposingDeps, "config">> &
  Pick<ProposingDeps["config"], "pools"> & {
    readonly condition?: string;
    readonly routes?: PageInput["routes"];
  };

/** A node's routes for proposing, served over HTTP. Its clock moves only by `wait`. */
export async function aProposingPage(
  { ethers, provider }: NetworkConnection,
  address: string,
  { pools, condition, routes = {}, ...more }: Settings = {},
) {
  const rpc = hardhatRpc(provider);
  const governor = lowerHex(address);
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const config = {
    governor,
    name: "DAO",
    fromBlock: 0,
    treasury: [],
    tokens: [],
    verified: [],
    established: [],
    functions: [],
  };
  const log = createGovernorLog(rpc, governor, 0n);
  let dao: Dao | undefined;
  let now = 0;

  /** What the node's own job does once a round. */
  async function playRound(): Promise<void> {
    const block = await rpc.head(NEVER);
    const at = { reader: rpc, multicall, blockHash: block.hash, signal: NEVER };

    dao = await readDao({ config, freshBlocks: 7_200n, history: await log.read(block, NEVER), block, at });
  }

  const proposals = {
    governors: [config],
    freshBlocks: 7_200,
    ...(condition && { condition: lowerHex(condition) }),
  };
  const deps: ProposingDeps = {
    config: { chain: { chainId: 31_337, multicall }, proposals, pools: pools ?? [] },
    rpc,
    clock: { now: () => now },
    findDao: () => dao,
    ...more,
  };
  const server = await startPage(addProposing({ listen: "127.0.0.1:0", shows: "run", routes }, deps));
  await playRound();

  const wait = (ms = 60_000): number => (now += ms);
  const post = (body: string, signal: AbortSignal | null = null): Promise<Response> =>
    fetch(`http://${server.address}/api/preview`, { method: "POST", body, signal });
  const toBody = (form: Partial<ProposalForm>): string =>
    JSON.stringify({ governor, title: "A title", text: "", lines: [], calls: "", ...form });

  async function readJson<Answer>(asking: Promise<Response>): Promise<Answer> {
    const answer = (await (await asking).json()) as Answer & { readonly error?: string };
    if (answer.error !== undefined) throw new Error(answer.error);

    wait();
    return answer;
  }

  return {
    playRound,
    wait,
    post,
    toBody,
    preview: (form: Partial<ProposalForm>) => readJson<Preview>(post(toBody(form))),
    readState: () => readJson<PageState>(fetch(`http://${server.address}/api/state`)),
    readRecord: (id: bigint) =>
      readJson<VoteRecord>(fetch(`http://${server.address}/api/vote-record?governor=${governor}&id=${id}`)),
    close: () => server.close(),
  };
}

export type ProposingPage = Awaited<ReturnType<typeof aProposingPage>>;
