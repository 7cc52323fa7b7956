import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import { freePorts } from "../../../scripts/local-chain/members.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { deployCommitteeChain, gasKey } from "../../fixtures/committee/aCommittee.ts";
import { createTransportKey, encryptSigningKey } from "../../fixtures/committee/newKeys.ts";
import { MODELS, installModels, modelFolders } from "../../fixtures/committee/shippedModels.ts";
import { memberKey } from "../../fixtures/deployOracle.ts";

export const RUN = ["--config", "node.json", "--exit-when-stdin-closes"];
export const PASSWORD = "a password for tests";
export const ENDPOINT_KEY = "Kq83secretKeyOfTheEndpoint";

export type MemberFolders = Awaited<ReturnType<typeof openMemberFolders>>;

/** A chain, and a folder with the files of each of the first members. They sign every round, but are too few for a quorum. */
export async function openMemberFolders(count: number) {
  const root = mkdtempSync(join(tmpdir(), "breakwater-members-"));
  const chain = await deployCommitteeChain(await network.create());
  await installModels(chain);

  const server = await serveRpc(chain.connection.provider, 0);
  const seats = (await freePorts(count)).map((port, member) => ({
    member,
    address: `127.0.0.1:${port}`,
    ...createTransportKey(),
  }));
  const peers = seats.map(({ member, address, publicKey }) => ({ member, address, publicKey }));
  const [BTC, ETH] = chain.feedAddresses;

  async function writeFolder({ member, address, pem }: (typeof seats)[number]): Promise<string> {
    const config = {
      name: `member-${member}`,
      member,
      chain: {
        ...chain.addresses,
        chainId: 31_337,
        rpcUrls: [`ws://127.0.0.1:${server.port}/${ENDPOINT_KEY}`],
      },
      feeds: { panel: { BTC, ETH }, historyHours: 1_000 },
      model: join(MODELS, modelFolders()[member]!),
      keys: {
        report: "keystore://report.json",
        gas: "file://gas.key",
        transport: "file://transport.pem",
        passwordFile: "password.txt",
      },
      transport: { listen: address, peers: peers.toSpliced(member, 1) },
      http: { listen: "127.0.0.1:0" },
      store: "store.sqlite",
      timing: { pollMs: 10, roundTimeoutMs: 60_000 },
    };
    const files = {
      "node.json": JSON.stringify(config),
      "report.json": await encryptSigningKey(memberKey(member).privateKey, PASSWORD, 1_024),
      "password.txt": PASSWORD,
      "gas.key": gasKey(member).key.privateKey,
      "transport.pem": pem,
    };

    const folder = join(root, config.name);
    mkdirSync(folder);
    for (const [name, text] of Object.entries(files))
      writeFileSync(join(folder, name), text, { mode: 0o600 });

    return folder;
  }

  async function close(): Promise<void> {
    await server.close();
    rmSync(root, { recursive: true });
  }

  return { folders: await Promise.all(seats.map(writeFolder)), chain, close };
}
