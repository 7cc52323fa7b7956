import { z } from "zod";
import { poolSchema } from "../config/sections.ts";
import { address } from "../lib/schema.ts";
import { printable } from "../lib/words.ts";
import { addNetwork } from "../page/status/members.ts";
import { readStatus } from "../page/status/read.ts";
import type { StatusConfig } from "../page/status/read.ts";
import type { NetworkStatus } from "../page/status/types.ts";
import { describeVerdict, listSections } from "../page/status/words.ts";
import { readNewest } from "../node/successors.ts";
import type { InputOf } from "./arguments.ts";
import { deploymentSchema } from "./config/deployment.ts";
import { addressIn } from "./config/seats.ts";
import { readPage } from "./evidence.ts";
import { readForm, refuse } from "./keys.ts";
import { probeMulticall, withRpc } from "./open-rpc.ts";

const TIMEOUT_MS = 20_000;

const nodeSchema = z.object({
  committee: address,
  network: z.object({
    connected: z.array(z.number()),
    assets: z.array(
      z.object({
        pool: address,
        asset: address,
        name: z.string(),
        wouldFreeze: z.record(z.string(), z.number()),
      }),
    ),
  }),
});

/** Shows the whole committee. Resolves with whether it could act now. */
export async function showStatus(input: InputOf<"status">, print: (text: string) => void): Promise<boolean> {
  const { deployment: file, rpc: rpcUrls, node, page, json } = input;
  const deployment = readForm(file, deploymentSchema);
  const { chainId, multicall, contracts, seats = [] } = deployment;
  const pools = z.array(poolSchema).parse(deployment.pools ?? []);
  const committee = addressIn({ deployment, file }, "Committee");
  const url = node === undefined ? page : `http://${node}`;
  const network = url && (await readNetwork(url, node === undefined ? "/api/network" : "/status", committee));

  const ofChain = await withRpc(
    async (rpc, signal) => {
      // The record may be older than a replacement.
      const at = { reader: rpc, multicall, blockHash: (await rpc.head(signal)).hash, signal };
      const [steward, guardian, caps] = await Promise.all(
        ["CollateralSteward", "PauseGuardian", "TrailingCaps"].map(
          async (name) => contracts[name] && readNewest(contracts[name].address, undefined, at),
        ),
      );
      const config: StatusConfig = {
        chain: { chainId, committee, multicall, oracle: contracts["RiskOracle"]?.address },
        hooks: { steward, guardian, caps },
        pools,
        gasAccounts: new Map(seats.flatMap(({ signer, node: its }) => (its ? [[signer, its.gas]] : []))),
      };

      return readStatus(config, rpc, signal);
    },
    await probeMulticall({ chainId, rpcUrls, multicall }, TIMEOUT_MS),
    TIMEOUT_MS,
  );

  const status = network ? addNetwork(ofChain, network) : ofChain;
  const sections = listSections(status).map(({ title, lines }) =>
    [title, ...lines.map((line) => `  ${printable(line)}`)].join("\n"),
  );
  print(json ? JSON.stringify(status, null, 2) : [describeVerdict(status), ...sections].join("\n\n"));

  return status.problems.length === 0;
}

async function readNetwork(node: string, path: string, committee: string): Promise<NetworkStatus> {
  const { data } = nodeSchema.safeParse(await readPage(node, path).catch(() => null));
  if (data === undefined)
    return refuse(`No member answers at ${node}: give --node its "http.listen", or --page its web app.`);
  if (data.committee !== committee)
    refuse(`The node at ${node} is of another committee: name the right record or node.`);

  return data.network;
}
