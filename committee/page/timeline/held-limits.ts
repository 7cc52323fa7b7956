// Which of a pool's restrictions belong to a hold. They end by themselves, so no proposal may lift them.
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readView } from "../../chain/views.ts";
import { readAdapter } from "../../jobs/tripwires/holds/state.ts";
import { holdsAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import type { SetSwitch } from "../../pool/controls.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { PoolSource, Sources } from "./sources.ts";

export type HeldLimit = Pick<SetSwitch, "asset" | "setting"> & {
  readonly pool: Hex;
  readonly ending: string;
  readonly isHeld: true;
  /** Set where no switch of the pool shows it. */
  readonly isGrace?: true;
};

const ENDING =
  "It belongs to a hold, which ends when the price is right again, or within an hour unless the nodes renew it.";

export async function readHeldLimits(
  { pool, protocol }: PoolSource,
  sources: Sources,
  at: PinnedReader,
): Promise<HeldLimit[]> {
  const switches = PROTOCOLS[protocol].controls?.holdSwitches;
  if (switches === undefined) return [];

  const readOne = async (adapter: Hex): Promise<Pick<HeldLimit, "asset" | "setting" | "isGrace">[]> => {
    const { holds, held } = await readAdapter(adapter, at);
    if (holds.length === 0) return [];

    const subjects = await readView(holdsAbi.at(adapter).subjects(), at);
    const named = held.flatMap((bits, kind) =>
      subjects.flatMap((subject, place) =>
        ((bits >> BigInt(place)) & 1n) === 0n ? [] : [switches.name(kind, subject, pool, at)],
      ),
    );
    const hasGrace =
      switches.givesGrace && holds.some((one) => one.isInForce && (one.isTooLow || one.isOwed));

    return [
      ...(await Promise.all(named)).flat(),
      ...(hasGrace ? [{ asset: pool, setting: "liquidation-off", isGrace: true } as const] : []),
    ];
  };

  const adapters = Object.entries(sources).flatMap(([address, source]) =>
    source.role === "holds" && source.pool === pool ? (address as Hex) : [],
  );

  return (await Promise.all(adapters.map(readOne)))
    .flat()
    .map((one) => ({ ...one, pool, ending: ENDING, isHeld: true }));
}
