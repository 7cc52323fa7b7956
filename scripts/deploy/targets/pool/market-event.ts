import { AbiCoder, keccak256 } from "ethers";

/** IRiskOracle.Market: the event that a score forecasts. */
const FIELDS = {
  kind: "uint8",
  target: "address",
  subject: "bytes32",
  threshold: "uint16",
  horizon: "uint32",
  referenceFeed: "address",
} as const;

type Field = keyof typeof FIELDS;
type MarketEvent = Readonly<Record<Field, unknown>>;

/** An event as a plain object, in the contract's order. A call does not take what another call returned. */
export const eventOf = <E extends MarketEvent>(event: E) =>
  Object.fromEntries(Object.keys(FIELDS).map((name) => [name, event[name as Field]])) as Pick<E, Field>;

/** What score feeds and `RiskParameterFeed` know an event by. */
export const eventHashOf = (event: MarketEvent): string =>
  keccak256(AbiCoder.defaultAbiCoder().encode(Object.values(FIELDS), Object.values(eventOf(event))));
