import { BaseContract, Contract, getCreate2Address, id as hashOfText, isError, keccak256 } from "ethers";
import type { ContractRunner, Interface, Provider, Signer } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import type { TypedContractMethod } from "../../types/ethers-contracts/common.ts";
import { creationCode, readArtifact } from "./artifacts.ts";
import type { Artifact } from "./artifacts.ts";
import { CREATE2_FACTORY, ensureCreate2Factory } from "./create2-factory.ts";

type Factories = typeof import("../../types/ethers-contracts/index.ts");

/** A contract's type, by its source's name. */
export type ContractOf<Name extends string> = `${Name}__factory` extends keyof Factories
  ? ReturnType<Factories[`${Name}__factory`]["connect"]>
  : BaseContract;

/** One call of a contract. */
export interface Call {
  readonly to: string;
  readonly data: string;
}

/** Of a contract that was given its address, and no name to look up. */
export const addressOf = ({ target }: Pick<BaseContract, "target">): string => {
  if (typeof target === "string") return target;
  throw new TypeError("A contract of a plan is given its address.");
};

/** Arguments in which contracts stand for their addresses. */
const withAddresses = (args: readonly unknown[]): readonly unknown[] =>
  args.map((arg) => (arg instanceof BaseContract ? addressOf(arg) : arg));

export type ArgumentsOf<Method> =
  Method extends TypedContractMethod<infer Arguments>
    ? Arguments
    : Method extends TypedContractMethod<infer Arguments, unknown, "view">
      ? Arguments
      : never;

/** A call of a contract's function; contracts among the arguments stand for their addresses. */
export const callOf = <C extends BaseContract, Name extends keyof C & string>(
  contract: C,
  name: Name,
  args: ArgumentsOf<C[Name]>,
): Call => ({
  to: addressOf(contract),
  data: contract.interface.encodeFunctionData(name, withAddresses(args)),
});

/** The one value that a contract's function has returned; null where the answer is none, or has another form. */
export function decodeAnswer<C extends BaseContract, Name extends keyof C & string>(
  contract: C,
  name: Name,
  answer: string | null,
): (C[Name] extends (...args: never) => Promise<infer Value> ? Value : never) | null {
  try {
    return contract.interface.decodeFunctionResult(name, answer ?? "0x")[0] as never;
  } catch {
    return null;
  }
}

export const isSameCall = (a: Call, b: Call): boolean => a.to === b.to && a.data === b.data;

/** The steps that are treated in a way of their own. A title is only for people, and decides nothing. */
export type StepKind = "creation" | "role" | "listing" | "policy" | "closing";

/** One transaction. */
export interface Step extends Call {
  readonly kind?: StepKind | undefined;
  /** The id of the contract that a creation makes. */
  readonly creates?: string;
  /** What it does, as the plan shows it. */
  readonly title: string;
  /** Whose right it takes; null where anybody may send it. */
  readonly by: string | null;
  /** What it is expected to use. */
  readonly gas: number;
  /** Whether the chain stands as this would leave it. */
  readonly isDone: () => Promise<boolean>;
  /** Why somebody should grant what it asks for. */
  readonly reason?: string;
  /** What voters read of the batch that it belongs to. */
  readonly description?: string | undefined;
  /** It takes the role from an adapter that the live policies name. */
  readonly replaces?: boolean;
  /** It concerns a contract that can be created only once the oracle lists its market. */
  readonly needsListing?: boolean;
  /** It is unsafe without the step behind it, so no proposal ends with it. */
  readonly needsNext?: boolean;
  /** It takes an owner's right, but gives nobody any, so there is no role to take back. */
  readonly grantsNothing?: boolean;
  /** The timelock's operation that it schedules or executes. */
  readonly operation?: string;
}

/** A contract that stands, or will stand, at an address that its code decides (CREATE2). */
export interface PlannedContract {
  /** Its name in the deployment: two may be of one kind. */
  readonly id: string;
  readonly artifact: Artifact;
  readonly address: string;
  /** Creation code, with its arguments. */
  readonly code: string;
  /** Whether its address proves that this code has created it. One from a record may be that of other code. */
  readonly isProvenByAddress?: boolean;
}

/** A subclass that is created in a contract's place. Its constructor takes one more argument. */
export interface Variant {
  readonly name: string;
  readonly lastArgument: unknown;
}

/** A contract of an earlier run. */
export interface KnownContract {
  readonly address: string;
  readonly constructorArguments: string;
  /** It stays, whatever arguments the plan gives it now. */
  readonly isPinned?: boolean;
  readonly variant?: Variant | undefined;
}

/** A contract whose place is taken by an outdated one of the same code. */
export interface RenewedContract {
  /** Makes its address another. */
  readonly salt: string;
  readonly variant?: Variant | undefined;
}

/** Sends a transaction and resolves once it is mined; rejects with the reason where the chain refuses it. */
export interface Sender {
  readonly address: string;
  /** On a fork, it sends in the name of whoever has the right. */
  readonly actsForAll?: boolean;
  send(step: Call & Pick<Step, "title"> & Partial<Pick<Step, "by">>): Promise<void>;
}

const BASE_GAS = 21_000;
const CREATE_GAS = 32_000;
const DEPOSIT_GAS = 200;
/** Roles, settings and events of a constructor. */
const CONSTRUCTOR_GAS = 100_000;

/** What a transaction pays before it does anything (EIP-2028). */
export const callGas = (data: string): number =>
  bytesOf(data).reduce((gas, byte) => gas + (byte === 0 ? 4 : 16), BASE_GAS);

/** A step that calls a function, which is expected to use `gas` besides what its data costs. */
export const stepOf = (
  title: string,
  by: string | null,
  call: Call,
  gas: number,
  isDone: () => Promise<boolean>,
): Step => ({ title, by, ...call, gas: callGas(call.data) + gas, isDone });

/** As ethers does it, in a tenth of the time: code is long. */
const bytesOf = (hex: string): Uint8Array => Buffer.from(hex.slice(2), "hex");

/**
 * The transactions of a deployment in their order. Each can tell from the chain whether it is done, so that whoever was
 * interrupted goes on by carrying out the same list again, and a list that is done has no effect.
 */
export class Plan {
  readonly contracts: PlannedContract[] = [];
  readonly steps: Step[] = [];
  readonly provider: Provider;
  readonly #runner: ContractRunner;
  readonly #salt: string;
  readonly #known: Readonly<Record<string, KnownContract | RenewedContract>>;
  readonly #addresses = new Map<string, string>();

  /**
   * @param runner Reads, and writes where whoever is given the contracts shall write.
   * @param name Two deployments of the same contracts on one chain differ in it.
   * @param known Contracts that stand already: another build of the same sources would give them other addresses.
   */
  constructor(
    runner: ContractRunner,
    name: string,
    known: Readonly<Record<string, KnownContract | RenewedContract>> = {},
  ) {
    if (runner.provider === null) throw new Error("A plan needs a chain to read.");
    this.provider = runner.provider;
    this.#runner = runner;
    this.#salt = hashOfText(`Breakwater ${name}`);
    this.#known = known;
  }

  /** Plans to create a contract, and returns it as it will be. Arguments may be contracts of the plan. */
  create<Name extends string>(
    name: Name,
    args: readonly unknown[] = [],
    id: string = name,
  ): ContractOf<Name> {
    const known = this.#known[id];
    const variant = known?.variant;
    const artifact = readArtifact(variant?.name ?? name);
    const allArguments = variant === undefined ? args : [...args, variant.lastArgument];
    const code = creationCode(artifact, withAddresses(allArguments), this.#addresses);
    const salt = known !== undefined && "salt" in known ? known.salt : this.#salt;
    const isKnown =
      known !== undefined &&
      "address" in known &&
      (known.isPinned === true || known.constructorArguments === code.slice(artifact.bytecode.length));
    const derived = getCreate2Address(CREATE2_FACTORY, salt, keccak256(bytesOf(code)));
    const address = isKnown ? known.address : derived;
    this.#addresses.set(id, address);
    this.contracts.push({ id, artifact, address, code, isProvenByAddress: address === derived });
    const data = salt + code.slice(2);
    this.steps.push({
      kind: "creation",
      creates: id,
      title: `Create ${id}`,
      by: null,
      to: CREATE2_FACTORY,
      data,
      gas:
        callGas(data) + CREATE_GAS + CONSTRUCTOR_GAS + DEPOSIT_GAS * (artifact.deployedBytecode.length / 2),
      isDone: async () => (await this.provider.getCode(address)) !== "0x",
    });
    return this.at(name, address);
  }

  /** Takes back the creation of a contract that nothing else in the plan needs. */
  withdraw(id: string): void {
    this.contracts.splice(0, Infinity, ...this.contracts.filter((one) => one.id !== id));
    this.steps.splice(0, Infinity, ...this.steps.filter(({ creates }) => creates !== id));
  }

  /** A contract of this source that is there. */
  at<Name extends string>(name: Name, address: string): ContractOf<Name> {
    return this.connect(address, readArtifact(name).interface);
  }

  /** Any contract that is there. */
  // eslint-disable-next-line @typescript-eslint/no-unnecessary-type-parameters -- whoever names the ABI knows the type
  connect<T extends BaseContract>(address: string, abi: Interface): T {
    return new Contract(address, abi, this.#runner) as unknown as T;
  }
}

/**
 * Sends what is not done yet, in order, until a step takes a right that the sender lacks. Resolves with that step and all
 * open ones behind it; with none at the end.
 */
export async function carryOut(
  steps: readonly Step[],
  sender: Sender,
  onSent: (step: Step) => void = () => undefined,
): Promise<readonly Step[]> {
  for (const [index, step] of steps.entries()) {
    if (await isDone(step)) continue;
    if (step.by !== null && step.by !== sender.address && sender.actsForAll !== true)
      return openSteps(steps.slice(index));
    await sender.send(step);
    onSent(step);
  }
  return [];
}

/** Those that are not done. */
export async function openSteps(steps: readonly Step[]): Promise<readonly Step[]> {
  const done = await Promise.all(steps.map(isDone));
  return steps.filter((_, index) => !done[index]);
}

/** A contract that does not stand yet, or is not set up, has no answer: nothing of it is done. */
const isDone = async (step: Step): Promise<boolean> => {
  try {
    return await step.isDone();
  } catch (error) {
    if (isError(error, "BAD_DATA") || isError(error, "CALL_EXCEPTION")) return false;
    throw error;
  }
};

/** An account that signs by itself: Hardhat's. */
export async function senderOf(signer: Signer): Promise<Sender> {
  return {
    address: await signer.getAddress(),
    send: async ({ to, data }) => {
      await (await signer.sendTransaction({ to, data })).wait();
    },
  };
}

/** Hardhat's first account. */
export async function deployerOf({ ethers }: NetworkConnection) {
  const [signer] = await ethers.getSigners();
  if (signer === undefined) throw new Error("The network has no account to deploy from.");
  return signer;
}

/** Makes a plan for Hardhat's first account and carries it out whole; resolves with what `make` returns. */
export async function carryOutWithHardhat<T>(
  connection: NetworkConnection,
  name: string,
  make: (plan: Plan, deployer: string) => T | Promise<T>,
): Promise<T> {
  const signer = await deployerOf(connection);
  await ensureCreate2Factory(signer);
  const plan = new Plan(signer, name);
  const made = await make(plan, signer.address);
  const [open] = await carryOut(plan.steps, await senderOf(signer));
  if (open !== undefined) throw new Error(`"${open.title}" takes a right of ${open.by ?? "nobody"}.`);
  return made;
}
