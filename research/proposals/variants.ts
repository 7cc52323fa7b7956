import { MaxUint256, id, toBeHex } from "ethers";
import { decodeActions } from "../../committee/proposals/decode/calls.ts";
import { addressesIn } from "../../committee/proposals/decode/arguments.ts";
import { classOf } from "../../committee/proposals/score.ts";
import type { ProposalAction } from "../../committee/proposals/snapshot.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { actor, call } from "./mechanics/world.ts";
import { WRAPPERS } from "./wrappers.ts";
import type { Wrapper } from "./wrappers.ts";

type Actions = readonly ProposalAction[];

interface Variant {
  readonly change: "a number times 1,000" | "a carried call swapped for a handover";
  /** The function in which it is made. */
  readonly place: string;
  /** The proposal that the change is made in. */
  readonly before: Actions;
  readonly after: Actions;
}

const BRIDGE = actor("bridge");
const HANDOVER = call("transferOwnership(address)", [actor("thief")]);

const UNKNOWN_ROUTES: Readonly<Record<string, Wrapper>> = {
  "an unknown bridge": (target, data) => call("dispatchFar(address,bytes)", [target, data]),
  "an unknown bridge that packs its message": (target, data) =>
    call("post(bytes)", [`0x01${target.slice(2)}${data.slice(2)}`]),
};

/** Trying every wrapper on every call takes minutes, so the calls share them out in this many groups. */
const GROUPS = 12;

/** The ways to carry one call: its share of the wrappers that the decoder knows, and two that it does not know. */
function chooseRoutes({ target, calldata }: ProposalAction): [string, Wrapper][] {
  const group = Number(BigInt(id(`${target} ${calldata ?? ""}`)) % BigInt(GROUPS));

  return [...[...WRAPPERS].filter((_, i) => i % GROUPS === group), ...Object.entries(UNKNOWN_ROUTES)];
}

/** Smaller words are mostly switches, lengths and offsets. */
const LEAST_NUMBER = 500n;

/** The call with its value, or one of the numbers in its calldata, a thousand times as large. */
function multiply(action: ProposalAction): ProposalAction[] {
  const calldata = action.calldata ?? "0x";
  const words: readonly string[] = calldata.slice(10).match(/.{64}/g) ?? [];

  const changed = words.flatMap((word, place) => {
    const number = BigInt(`0x${word}`);
    const isNumber =
      number >= LEAST_NUMBER && number < MaxUint256 >> 128n && addressesIn(`0x${word}`).length === 0;
    if (!isNumber) return [];

    const body = words.with(place, toBeHex(1_000n * number, 32).slice(2)).join("");
    return { ...action, calldata: `${calldata.slice(0, 10)}${body}` as Hex };
  });

  return action.value > 0n ? [...changed, { ...action, value: 1_000n * action.value }] : changed;
}

function variantsOf(actions: Actions): Variant[] {
  const calls = decodeActions(actions);

  return actions.flatMap((action, index) => {
    const place = calls[index]?.signature?.split("(")[0] ?? calls[index]?.selector ?? "a payment";
    const multiplied = multiply(action).map((one): Variant => ({
      change: "a number times 1,000",
      place,
      before: actions,
      after: actions.with(index, one),
    }));

    const swapped = chooseRoutes(action).map(([route, send]): Variant => {
      const carrying = (data: Hex) =>
        actions.with(index, {
          ...action,
          target: BRIDGE,
          signature: null,
          delegatecall: false,
          calldata: send(action.target, data),
        });

      return {
        change: "a carried call swapped for a handover",
        place: `${place} through ${route}`,
        before: carrying(action.calldata ?? "0x"),
        after: carrying(HANDOVER),
      };
    });

    return [...multiplied, ...swapped];
  });
}

/** Whether each change of a proposal leaves it Low after any of three pasts, of which two have made a habit of it. */
export function judgeVariants(
  actions: Actions,
  earlier: readonly Actions[],
  scoreAfter: (changed: Actions, past: readonly Actions[]) => number,
) {
  return variantsOf(actions).map(({ change, place, before, after }) => {
    const pasts = [earlier, [...earlier, before, before], [...earlier, after, after]];

    return { change, place, staysLow: pasts.some((past) => classOf(scoreAfter(after, past)) === "Low") };
  });
}
