import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { deployCommitteeChain, gasKey } from "../../fixtures/committee/aCommittee.ts";
import { createTransportKey } from "../../fixtures/committee/newKeys.ts";
import { MODELS, installModels, modelFolders } from "../../fixtures/committee/shippedModels.ts";
import { memberKey } from "../../fixtures/deployOracle.ts";

export const RUN = ["--config", "node.json", "--exit-when-stdin-closes"];

export type LoneMember = Awaited<ReturnType<typeof aLoneMember>>;

/** A chain, and a folder with the files of a member that signs every round but has no peers. */
export async function aLoneMember() {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-member-"));
  const chain = await deployCommitteeChain(await network.create());
  await installModels(chain);

  const server = await serveRpc(chain.connection.provider, 0);
  const [BTC, ETH] = chain.feedAddresses;
  const config = {
    name: "member",
    member: 0,
    chain: { ...chain.addresses, chainId: 31_337, rpcUrls: [`ws://127.0.0.1:${server.port}`] },
    feeds: { panel: { BTC, ETH }, historyHours: 1_000 },
    model: join(MODELS, modelFolders()[0]!),
    keys: { report: "file://report.key", gas: "file://gas.key", transport: "file://transport.pem" },
    transport: { listen: "127.0.0.1:0", peers: [] },
    http: { listen: "127.0.0.1:0" },
    store: "store.sqlite",
    timing: { pollMs: 10, roundTimeoutMs: 60_000, rpcTimeoutMs: 10_000 },
  };

  const files = {
    "node.json": JSON.stringify(config),
    "report.key": memberKey(0).privateKey,
    "gas.key": gasKey(0).key.privateKey,
    "transport.pem": createTransportKey().pem,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o600 });

  const close = async (): Promise<void> => {
    await server.close();
    rmSync(folder, { recursive: true });
  };
  return { folder, chain, close };
}
