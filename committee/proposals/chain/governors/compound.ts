// Compound's present governor: OpenZeppelin's, with Compound's timelock and a guardian whose seat expires.
import { Abi } from "../../../lib/calls.ts";
import type { GovernorKind } from "./governor.ts";
import { openzeppelin } from "./openzeppelin.ts";

const abi = new Abi([
  "function proposalGuardian() view returns (address account, uint96 expiration)",
  "function setProposalGuardian((address account, uint96 expiration) guardian)",
]);

export const compound: GovernorKind = {
  ...openzeppelin,
  name: "Compound's governor",
  async recognise(governor, ask) {
    const [isOpenZeppelin, guardian] = await Promise.all([
      openzeppelin.recognise(governor, ask),
      ask(abi.at(governor).proposalGuardian()),
    ]);

    return isOpenZeppelin && guardian !== null;
  },
  seat: {
    abi,
    holder: (governor) => abi.at(governor).proposalGuardian(),
    give: (governor, { account, expiration }) => abi.at(governor).setProposalGuardian([account, expiration]),
  },
};
