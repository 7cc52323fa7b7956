import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readOptionalViews, readView, silence } from "../../chain/views.ts";
import { aaveEditorAbi } from "../../lib/abi.ts";
import { mapView } from "../../lib/calls.ts";
import type { Call } from "../../lib/calls.ts";
import { ReviewError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { KEEP } from "../changes.ts";
import type { Changes, Expectation, Wish } from "../changes.ts";
import type { Repeated } from "../controls.ts";
import { configuratorAbi, decodeConfiguration, EMODES, hasReserve, poolAbi, providerAbi } from "./abi.ts";
import type { Configuration } from "./abi.ts";
import { findConfigurator } from "./controls.ts";

export const aaveChanges: Changes = {
  parameters: [
    "ltv",
    "threshold",
    "bonus",
    "reserveFactor",
    "supplyCap",
    "borrowCap",
    "frozen",
    "restored",
    "borrowing",
  ],
  findPoolBehind: (named, at) => readOptionalView(providerAbi.at(named).getPool(), at),

  async plan(wishes, { pool, asset, findEditor }, at) {
    const configurator = await findConfigurator(pool, at);
    const ratios = wishes.filter(({ parameter }) => parameter in RATIOS);
    const editor = ratios.length % 3 === 0 ? undefined : await findEditor?.(configurator);

    return planReserve(wishes, { pool, asset, configurator }, at, editor);
  },

  async readTerms({ pool, asset }, at) {
    const now = decodeConfiguration(await readView(poolAbi.at(pool).getConfiguration(asset), at));

    return {
      ltv: Number(now.ltv),
      threshold: Number(now.threshold),
      bonus: Math.max(0, Number(now.bonus) - 100_00),
      reserveFactor: Number(now.reserveFactor),
      supplyCap: Number(now.supplyCap) || Infinity,
      borrowCap: Number(now.borrowCap) || Infinity,
    };
  },
};

/** One call sets these three. Each has 16 bits in a reserve's configuration, from this one on. */
const RATIOS = { ltv: 0n, threshold: 16n, bonus: 32n } as const;

const FROZEN_BIT = 57n;

const SETTERS = {
  borrowCap: "setBorrowCap",
  reserveFactor: "setReserveFactor",
  supplyCap: "setSupplyCap",
} as const;

type Place = Readonly<Record<"pool" | "configurator" | "asset", Hex>>;

const questionsOf = ({ pool, configurator, asset }: Place) =>
  [poolAbi.at(pool).getConfiguration(asset), configuratorAbi.at(configurator).getPendingLtv(asset)] as const;
const closedIn = (pool: Hex, eMode: number) => poolAbi.at(pool).getEModeCategoryLtvzeroBitmap(eMode);

/**
 * A freeze sets a reserve's LTV to 0, parks the old one, and closes the reserve's eModes to new loans. From Aave v3.6 on an
 * unfreeze undoes neither. Pools before v3.1 park nothing. The guardian's freeze also switches borrowing off.
 */
async function readReserve(place: Place, at: PinnedReader) {
  const { pool, asset } = place;
  const questions = questionsOf(place);
  const [packed, parked, data, ...bitmaps] = await readOptionalViews(
    [...questions, poolAbi.at(pool).getReserveData(asset), ...EMODES.map((id) => closedIn(pool, id))],
    at,
  );
  if (packed === null || data === null) throw silence(questions[0]);
  const now = decodeConfiguration(packed);
  const isClosed = (bitmap: bigint | null | undefined): boolean => hasReserve(bitmap ?? 0n, data.id);
  return {
    now,
    isClosed,
    isFrozen: now.frozen === 1n,
    canPark: parked !== null,
    parked: now.ltv === 0n ? (parked ?? 0n) : 0n,
    closed: EMODES.filter((_, i) => isClosed(bitmaps[i])),
  };
}

type Reserve = Awaited<ReturnType<typeof readReserve>>;
type Wished = Partial<Readonly<Record<Wish["parameter"], Wish>>>;

function refuseImpossible(wished: Wished, { isFrozen, parked, closed }: Reserve): void {
  const { frozen, restored } = wished;
  if (frozen?.value === BigInt(isFrozen))
    throw new ReviewError(
      `${frozen.place} changes nothing: ${frozen.asset} is ${isFrozen ? "frozen already" : "not frozen"}. Delete the line.`,
    );
  if (restored === undefined) return;
  if (isFrozen !== (frozen !== undefined))
    throw new ReviewError(
      `${restored.place} restores the LTV of a reserve that is frozen afterwards: it needs "unfreeze ${restored.asset}".`,
    );
  if (parked === 0n && closed.length === 0)
    throw new ReviewError(
      `${restored.place} finds no parked LTV of ${restored.asset}: write "${restored.asset}'s LTV to ..." instead.`,
    );
}

function refuseIdleBorrowing({ borrowing, frozen }: Wished, { now, isFrozen }: Reserve): void {
  if (borrowing === undefined) return;

  const { place, asset, value } = borrowing;
  if (value === now.borrowing)
    throw new ReviewError(
      `${place} changes nothing: borrowing of ${asset} is ${value === 1n ? "on" : "off"} already. Delete the line.`,
    );

  const endsFrozen = frozen === undefined ? isFrozen : frozen.value === 1n;
  if (value === 1n && endsFrozen)
    throw new ReviewError(
      `${place} switches on borrowing of a reserve that is frozen afterwards, which nobody can borrow: it needs "unfreeze ${asset}".`,
    );
}

/** The ratios that the configurator's own setter would write again. */
function listRepeated(wished: Wished, { now, canPark, parked }: Reserve, place: Place): Repeated[] {
  const [configuration, pending] = questionsOf(place);
  const unnamed = (Object.keys(RATIOS) as (keyof typeof RATIOS)[]).filter((ratio) => !wished[ratio]);

  const inForce = unnamed.map((ratio) => ({
    question: configuration,
    index: 0,
    mask: 0xffffn << RATIOS[ratio],
    expected: now[ratio] << RATIOS[ratio],
  }));
  if (wished.ltv || now.ltv > 0n || !canPark) return inForce;

  // Behind an LTV of 0, the setter writes the parked one. The freeze decides whether the calls must park it again.
  const ofFreeze = {
    question: configuration,
    index: 0,
    mask: 1n << FROZEN_BIT,
    expected: now.frozen << FROZEN_BIT,
  };

  return [
    ...inForce,
    { question: pending, index: 0, mask: KEEP, expected: parked },
    ...(parked > 0n ? [ofFreeze] : []),
  ];
}

/**
 * The calls that make the lines about one reserve true, and what must hold after them.
 * @param editor an adapter that reads the ratios which no line names at the execution
 */
export async function planReserve(wishes: readonly Wish[], place: Place, at: PinnedReader, editor?: Hex) {
  const reserve = await readReserve(place, at);
  const wished: Wished = Object.fromEntries(wishes.map((wish) => [wish.parameter, wish]));
  refuseImpossible(wished, reserve);
  refuseIdleBorrowing(wished, reserve);
  const { asset } = place;
  const { now, parked, isFrozen, closed } = reserve;
  const { ltv, threshold, bonus, frozen, restored, borrowing } = wished;
  // Aave sets the three together: those that no line names keep their value, and a parked LTV stays parked.
  const terms = {
    ltv: ltv?.value ?? now.ltv + parked,
    threshold: threshold?.value ?? now.threshold,
    bonus: bonus ? 100_00n + bonus.value : now.bonus,
  };
  const line = ltv ?? threshold ?? bonus;
  if (line && terms.ltv > terms.threshold)
    throw new ReviewError(
      `${line.place} leaves the ${ltv || parked === 0n ? "" : "parked "}LTV at ${Number(terms.ltv) / 100} %, above the liquidation threshold of ${Number(terms.threshold) / 100} %: change both.`,
    );
  const configurator = configuratorAbi.at(place.configurator);
  const when = (holds: unknown, call: Call): Call[] => (holds ? [call] : []);
  const staysParked = parked > 0n && !ltv && !restored;
  const unfreeze = when(frozen?.value === 0n, configurator.setReserveFreeze(asset, false));
  const written = [
    ...(staysParked ? [] : unfreeze),
    ...when(line, configurator.configureReserveAsCollateral(asset, terms.ltv, terms.threshold, terms.bonus)),
    ...(staysParked ? unfreeze : []),
    ...when(line && staysParked && !isFrozen, configurator.setReserveLtvzero(asset, true)),
  ];
  const named = [ltv?.value ?? KEEP, threshold?.value ?? KEEP, bonus ? terms.bonus : KEEP] as const;
  const edited = editor && [
    ...unfreeze,
    aaveEditorAbi.at(editor).editTerms(place.configurator, asset, ...named),
  ];
  const steps = [
    ...(edited ?? written),
    ...when((editor ? !ltv : !line) && restored && parked > 0n, configurator.setReserveLtvzero(asset, false)),
    ...closed.flatMap((eMode) => when(restored, configurator.setAssetLtvzeroInEMode(asset, eMode, false))),
    ...when(borrowing, configurator.setReserveBorrowing(asset, borrowing?.value === 1n)),
    ...Object.entries(SETTERS).flatMap(([name, setter]) => {
      const wish = wished[name as keyof typeof SETTERS];
      return wish ? configurator[setter](asset, wish.value) : [];
    }),
    ...when(frozen?.value === 1n, configurator.setReserveFreeze(asset, true)),
  ];
  return {
    steps,
    repeated: line && !editor ? listRepeated(wished, reserve, place) : [],
    expected: expectationsOf(wishes, terms, reserve, place),
    tightenings: wishes.filter((wish) => tightens(wish, reserve, frozen)),
  };
}

/** Whether a line lowers the pool's risk. A bonus or a reserve factor has no safe direction. */
function tightens({ parameter, value }: Wish, { now, parked, isFrozen }: Reserve, freeze?: Wish): boolean {
  switch (parameter) {
    case "frozen":
      return value === 1n;
    case "borrowing":
      return value === 0n;
    case "ltv":
      // While the reserve stays frozen, a new LTV replaces the parked one. Otherwise it replaces the one in force.
      return value < (isFrozen && freeze === undefined ? now.ltv + parked : now.ltv);
    case "threshold":
      return value < now.threshold;
    case "supplyCap":
    case "borrowCap":
      // Aave takes a cap of 0 for no limit.
      return value !== 0n && (now[parameter] === 0n || value < now[parameter]);
    default:
      return false;
  }
}

function expectationsOf(
  wishes: readonly Wish[],
  terms: Readonly<Record<"ltv" | "threshold" | "bonus", bigint>>,
  { isFrozen, isClosed, closed }: Reserve,
  place: Place,
): Expectation[] {
  const questions = questionsOf(place);
  const endsFrozen = isFrozen !== wishes.some(({ parameter }) => parameter === "frozen");
  const fieldOf =
    (name: keyof Configuration): Expectation["read"] =>
    ([answer]) =>
      mapView(questions[0], (packed) => decodeConfiguration(packed)[name]).decode(answer);
  const inForce = fieldOf("ltv");
  const inForceOrParked: Expectation["read"] = (answers) =>
    inForce(answers) || (questions[1].decode(answers[1]) ?? inForce(answers));
  return wishes.flatMap(({ place: line, parameter, value }): Expectation[] => {
    const own = { place: line, questions };
    const ltv = { ...own, what: "ltv", value: terms.ltv, read: endsFrozen ? inForceOrParked : inForce };
    if (parameter === "ltv") return [ltv];
    if (parameter === "restored") {
      const read: Expectation["read"] = ([answer]) =>
        mapView(closedIn(place.pool, 0), (bitmap) => BigInt(isClosed(bitmap))).decode(answer);
      return [
        ltv,
        ...closed.map((id) => ({
          ...own,
          what: "eModeLtvZero",
          value: 0n,
          questions: [closedIn(place.pool, id)],
          read,
        })),
      ];
    }
    const read = fieldOf(parameter as keyof Configuration);
    const asked = { ...own, what: parameter, value: parameter === "bonus" ? terms.bonus : value, read };
    // Pools before v3.1 lose nothing to a freeze, and later ones park it.
    return [asked, { ...ltv, read: inForceOrParked }];
  });
}
