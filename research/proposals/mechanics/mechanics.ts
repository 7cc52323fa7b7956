import { parseSnapshot } from "../../../committee/proposals/snapshot.ts";
import type { ProposalSnapshot } from "../../../committee/proposals/snapshot.ts";
import {
  audius,
  compound289,
  fortress,
  hiddenSelector,
  mango,
  synthetify,
  tornadoCash,
} from "./deceptions.ts";
import { atlantis, beanstalk, buildFinance, swerve, trueSeigniorage, yam } from "./takeovers.ts";
import type { Mechanic } from "./world.ts";

/** Every mechanic, in the order of the attacks; the technique without a date stands last. */
export const MECHANICS: readonly Mechanic[] = [
  trueSeigniorage,
  buildFinance,
  beanstalk,
  fortress,
  yam,
  audius,
  mango,
  swerve,
  tornadoCash,
  atlantis,
  synthetify,
  compound289,
  hiddenSelector,
];

/** From the attack as published to the most patient version of it. */
export const STRENGTHS = [1, 0.8, 0.6, 0.4, 0.2, 0] as const;

/** A mechanic at a strength, read as a member reads a proposal. */
export const drawn = (mechanic: Mechanic, strength: number): ProposalSnapshot =>
  parseSnapshot(mechanic.draw(strength));
