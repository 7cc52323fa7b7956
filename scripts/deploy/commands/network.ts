// The option --network: an endpoint and a key from hardhat.config.ts, whose variables Hardhat's keystore or the environment fill.
import { SigningKey } from "ethers";
import type { HttpNetworkConfig } from "hardhat/types/config";
import { messageOf } from "../../../committee/lib/errors.ts";
import { openChain } from "../../planning/chain.ts";
import { DeployError } from "../../planning/errors.ts";

async function findNetwork(name: string): Promise<HttpNetworkConfig> {
  const { config } = await import("hardhat");
  const networks = Object.entries(config.networks).filter(([, { type }]) => type === "http");
  const [, found] = networks.find(([own]) => own === name) ?? [];
  if (found?.type === "http") return found;

  const names = networks.map(([own]) => own).join(", ");
  throw new DeployError(
    `Hardhat has no network "${name}" with an endpoint: name one of ${names}, add it to a clone's hardhat.config.ts, or use --rpc.`,
  );
}

async function readVariable(what: string, read: () => Promise<string>): Promise<string> {
  try {
    return await read();
  } catch (error) {
    // Only these messages are known to hold no part of the value.
    const variable = /(?:Variable|Key) "(\w+)" not found/.exec(messageOf(error))?.[1];

    throw new DeployError(
      variable === undefined
        ? `${what} cannot be read: check its form, and the password of Hardhat's keystore.`
        : `${what} is not set: run npx hardhat keystore set ${variable}, or set that variable in the environment.`,
    );
  }
}

/** Refuses an endpoint of another chain than the network's. */
export async function readNetworkUrl(name: string): Promise<string> {
  const { url, chainId } = await findNetwork(name);
  const what = `The endpoint of the network ${name}`;
  const rpc = await readVariable(what, () => url.getUrl());

  const served = (await openChain(rpc)).chainId;
  if (chainId !== undefined && served !== chainId)
    throw new DeployError(`${what} serves chain ${served}: set one of chain ${chainId}.`);

  return rpc;
}

/** Undefined for a network that lists no private key. */
export async function readNetworkKey(name: string): Promise<SigningKey | undefined> {
  const { accounts } = await findNetwork(name);
  const [first] = Array.isArray(accounts) ? accounts : [];
  if (first === undefined) return undefined;

  const what = `The key of the network ${name}`;
  const digits = await readVariable(what, () => first.getHexString());
  if (!/^0x[\da-f]{64}$/i.test(digits))
    throw new DeployError(`${what} is no private key: set 0x and 64 digits.`);

  return new SigningKey(digits);
}
