import { NOBODY } from "../../chain/logs.ts";
import { readView, silence } from "../../chain/views.ts";
import type { Hex } from "../../lib/hex.ts";
import { unitOf } from "../gauge.ts";
import type { EventBlock, Loss, LossEvent, Losses } from "../losses.ts";
import { blueAbi, vaultAbi } from "./abi.ts";
import { readVault } from "./vault.ts";
import { readVaultLoss } from "./write-offs.ts";

/** The liquidations are all those in the vault's present markets. Of what is written off, only the vault's share counts. */
export const morphoLosses: Losses = {
  events: [
    "event Liquidate(bytes32 indexed id, address indexed, address indexed borrower, uint256 repaid, uint256, uint256 taken, uint256 lost, uint256)",
    "event RemoveAdapter(address indexed)",
    "event SetWithdrawQueue(address indexed, bytes32[])",
    "event BurnShares(bytes32 indexed, uint256)",
  ],

  async open(vault, at) {
    const found = await readVault(vault, at);
    if (found === null) throw silence(vaultAbi.at(vault).asset());

    const { token, morpho, routes = [] } = found;
    const lentUnit = await unitOf(token, at);
    const markets = await Promise.all(
      routes.flatMap(({ ids }) =>
        ids.map(async (id) => {
          const { collateralToken: asset } = await readView(blueAbi.at(morpho).idToMarketParams(id), at);
          return [id, { asset, unit: await unitOf(asset, at) }] as const;
        }),
      ),
    );
    const collaterals = new Map(markets);

    function toLiquidation(event: LossEvent): Loss[] {
      const { id, repaid, taken } = event.args;
      const collateral = collaterals.get(id as Hex);
      if (event.name !== "Liquidate" || collateral === undefined) return [];

      const debt = { asset: token, tokens: Number(repaid) / lentUnit };
      return [
        {
          kind: "liquidation",
          event,
          debt,
          taken: [{ asset: collateral.asset, tokens: Number(taken) / collateral.unit }],
        },
      ];
    }

    /** Other bad debt may be of a market that the vault has left since, and a removal is usually harmless. */
    const provesLoss = ({ name, args }: LossEvent): boolean =>
      name === "BurnShares" || (name === "Liquidate" && collaterals.has(args["id"] as Hex));

    async function readLost({ rpc, at: then, read }: EventBlock): Promise<number> {
      const to = await read();

      return readVaultLoss(vault, { from: to.number, to, rpc }, then);
    }

    async function read(events: readonly LossEvent[], block: EventBlock): Promise<Loss[]> {
      const liquidations = events.flatMap(toLiquidation);
      const suspects = events.filter(({ name, args }) => name !== "Liquidate" || args["lost"] !== 0n);
      const event = suspects.find(provesLoss) ?? suspects[0];
      if (event === undefined) return liquidations;

      const tokens = await block.orUnknown(readLost(block));
      if (tokens === 0) return liquidations;

      const kind = Number.isNaN(tokens) && !provesLoss(event) ? "unchecked" : "write-off";
      return [...liquidations, { kind, event, debt: { asset: token, tokens }, taken: [] }];
    }

    const emitters = [morpho, vault, ...routes.map(({ lender }) => lender.address)];
    return { emitters: [...new Set(emitters)].filter((one) => one !== NOBODY), read };
  },
};
