// What `Committee.configure` changes, held against the committee as it stands.
import { percent } from "../../lib/words.ts";
import type { Seating } from "../snapshot.ts";
import type { Effect } from "./called.ts";

type Member = readonly [signer: string, operator: string, modelHash: string, weightBps: bigint];
type Arguments = readonly [
  members: readonly Member[],
  faults: bigint,
  minModels: bigint,
  minOperators: bigint,
];

export const isSeating = ({ call }: Effect): boolean =>
  call?.signature === "configure((address,address,bytes32,uint16)[],uint8,uint8,uint8)" &&
  call.known !== null;

const compare = (what: string, from: string | number, to: string | number): string[] =>
  from === to ? [] : [`changes ${what} from ${from} to ${to}`];

/** Members are matched by their signers, because the numbers shift when one leaves. */
function listMemberChanges([signer, operator, modelHash, weight]: Member, { members }: Seating): string[] {
  const number = members.findIndex((member) => member.signer === signer);
  const former = members[number];
  const weightBps = Number(weight);
  if (former === undefined)
    return [`seats the signer ${signer} with the model ${modelHash} and the weight ${percent(weightBps)}`];

  const whose = `member ${number}'s`;
  const isReset = former.baseWeightBps === weightBps && former.weightBps !== weightBps;
  return [
    ...compare(`${whose} model`, former.modelHash, modelHash),
    ...compare(`${whose} operator`, former.operator, operator),
    ...(former.weightBps === weightBps
      ? []
      : [
          `${isReset ? `resets ${whose} earned` : `changes ${whose}`} weight from ${percent(former.weightBps)} to ${percent(weightBps)}`,
        ]),
  ];
}

export function describeSeating(args: unknown, live: Seating, committee: string): string {
  const [members, faults, minModels, minOperators] = args as Arguments;
  if (live.members.length === 0) {
    const signers = members.map(([signer]) => signer).join(", ");
    return `seats the first ${members.length} members of ${committee}, of whom ${faults} may be faulty: ${signers}`;
  }

  const leaving = live.members.flatMap(({ signer }, number) =>
    members.some(([other]) => other === signer) ? [] : `removes member ${number} (${signer})`,
  );
  const changes = [
    ...leaving,
    ...compare("the number of members that may be faulty", live.faults, Number(faults)),
    ...members.flatMap((member) => listMemberChanges(member, live)),
    ...compare("the least number of models in a score", live.minModels, Number(minModels)),
    ...compare("the least number of operators in a score", live.minOperators, Number(minOperators)),
  ];

  return changes.length === 0
    ? `keeps the members, models and weights of ${committee} as they are now`
    : `${changes.join(", and ")}, in ${committee}`;
}
