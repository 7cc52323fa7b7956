// Venus's Governor Bravo. Its votes are staked in a vault, and each type of proposal has its own terms and timelock.
import { ZeroAddress, id } from "ethers";
import { Abi, mapView } from "../../../lib/calls.ts";
import { bravo, bravoAbi } from "./bravo.ts";
import { CALLS, WHEN, WHO, readCreation } from "./events.ts";
import { NO_EXPIRATION, answersAny, findAddress } from "./governor.ts";
import type { GovernorKind } from "./governor.ts";

const PROPOSE =
  "function propose(address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, string description, uint8 proposalType) returns (uint256)";

export const VENUS_GETTERS = [
  "function xvsVault() view returns (address)",
  "function xvsAddress() view returns (address)",
  "function proposalTimelocks(uint256 proposalType) view returns (address)",
] as const;

/** The topic with which the vault says that an account's votes have changed. */
export const VAULT_VOTES_CHANGED = id("DelegateVotesChangedV2(address,uint256,uint256)");

const abi = new Abi([
  PROPOSE,
  ...VENUS_GETTERS,
  "function proposalConfigs(uint256 proposalType) view returns (uint256 votingDelay, uint256 votingPeriod, uint256 threshold)",
  "function admin() view returns (address)",
  "function guardian() view returns (address)",
  "function _setGuardian(address guardian)",
]);

/** Normal, fast and critical. */
const TYPES = [0, 1, 2];

/** Before it had types of proposal. */
export const earlyVenus: GovernorKind = {
  ...bravo,
  async recognise(governor, ask) {
    const [isBravo, vault] = await Promise.all([
      bravo.recognise(governor, ask),
      ask(abi.at(governor).xvsVault()),
    ]);

    return isBravo && vault !== null;
  },
  async readToken(governor, ask) {
    const vault = await findAddress([abi.at(governor).xvsVault()], ask);
    if (vault === null) return bravo.readToken(governor, ask);

    return { votesAt: vault, token: (await findAddress([abi.at(vault).xvsAddress()], ask)) ?? vault };
  },
};

export const venus: GovernorKind = {
  ...earlyVenus,
  name: "Venus's governor",
  recognise: (governor, ask) =>
    answersAny(
      TYPES.map((type) => abi.at(governor).proposalTimelocks(type)),
      ask,
    ),
  events: [...bravo.events, [`ProposalCreated(${WHO}, ${CALLS}, ${WHEN}, uint8 type)`, readCreation]],

  readTimelocks: (governor, ask) =>
    Promise.all(TYPES.map((type) => findAddress([abi.at(governor).proposalTimelocks(type)], ask))),
  async readTerms(governor, ask) {
    const terms = await Promise.all(TYPES.map((type) => ask(abi.at(governor).proposalConfigs(type))));

    return terms.every((one) => one !== null) ? terms : [];
  },

  proposeSignature: PROPOSE,
  propose(governor, { targets, values, calldatas, description, type }) {
    const signatures = targets.map(() => "");

    return abi.at(governor).propose(targets, values, signatures, calldatas, description, type);
  },

  async listGateViews(governor, _, ask) {
    const vault = abi.at(governor).xvsVault();

    return [
      bravoAbi.at(governor).proposals(0),
      bravoAbi.at(governor).quorumVotes(),
      vault,
      abi.at((await ask(vault)) ?? ZeroAddress).xvsAddress(),
      ...TYPES.map((type) => abi.at(governor).proposalConfigs(type)),
    ];
  },
  seat: {
    abi,
    holder: (governor) =>
      mapView(abi.at(governor).guardian(), (account) => ({ account, expiration: NO_EXPIRATION })),
    give: (governor, { account }) => abi.at(governor)._setGuardian(account),
    admin: (governor) => abi.at(governor).admin(),
  },
};
