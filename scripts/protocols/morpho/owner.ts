// A Morpho vault, as its owner calls it. A cap rises only through the vault's timelock.
import { AbiCoder, keccak256 } from "ethers";
import { Abi } from "../../../committee/lib/calls.ts";
import type { View } from "../../../committee/lib/calls.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { blueAbi, vaultAbi } from "../../../committee/pool/morpho/abi.ts";
import type { Vault, VaultMarket } from "../../../committee/pool/morpho/vault.ts";
import type { DrillSite, Fork, OwnerCalls, Setting } from "../drills.ts";

const META_MORPHO = new Abi([
  "function acceptCap((address, address, address, address, uint256) market)",
  "function setSupplyQueue(bytes32[] ids)",
  "function submitCap((address, address, address, address, uint256) market, uint256 cap)",
  "function supplyQueue(uint256 place) view returns (bytes32)",
  "function supplyQueueLength() view returns (uint256)",
  "function timelock() view returns (uint256)",
]);
const VAULT_V2 = new Abi([
  "function submit(bytes data)",
  "function timelock(bytes4 selector) view returns (uint256)",
]);

const NOT_RESTORED =
  "The money that a freeze withdrew stays idle until an allocator moves it, and a revoked raise of a cap must be submitted again. Neither was tried.";

async function readList(
  fork: Fork,
  length: View<bigint>,
  toItem: (place: number) => View<Hex>,
): Promise<readonly Hex[]> {
  const count = Number(await fork.view(length));

  return Promise.all(Array.from({ length: count }, (_, place) => fork.view(toItem(place))));
}

export function openMetaMorphoOwner(
  { fork, assets }: DrillSite,
  address: Hex,
  { morpho, markets }: Vault,
): OwnerCalls {
  const vault = META_MORPHO.at(address);
  const readCap = async (id: Hex): Promise<bigint> => (await fork.view(vaultAbi.at(address).config(id))).cap;

  const toCap = ({ id, collateral }: VaultMarket): Setting<bigint> => {
    const symbol = assets.find(({ token }) => token === collateral)?.symbol ?? collateral;
    const hasSeveral = markets.filter((one) => one.collateral === collateral).length > 1;

    return {
      name: `the cap of ${symbol}${hasSeveral ? ` in ${id}` : ""}`,
      read: () => readCap(id),
      write: async (cap) => {
        const params = await fork.view(blueAbi.at(morpho).idToMarketParams(id));
        const waitS = Number(await fork.view(vault.timelock()));

        return [vault.submitCap(params, cap), { ...vault.acceptCap(params), waitS }];
      },
    };
  };

  const queue: Setting<string> = {
    name: "the supply queue",
    read: async () => {
      const ids = await readList(fork, vault.supplyQueueLength(), vault.supplyQueue);
      const caps = await Promise.all(ids.map(readCap));

      // A market with a cap of 0 takes no deposit, and the vault refuses it in a new queue.
      return ids.filter((_, place) => caps[place] !== 0n).join();
    },
    write: (ids) => [vault.setSupplyQueue(ids.split(",").filter(Boolean))],
  };

  return {
    ownersRights: [],
    listSettings: () => Promise.resolve([...markets.map(toCap), queue]),
    notes: [NOT_RESTORED],
  };
}

export function openVaultV2Owner({ fork, assets }: DrillSite, address: Hex, owner: string): OwnerCalls {
  const vault = { ...vaultAbi.at(address), ...VAULT_V2.at(address) };

  const toCap = (name: string, kind: "collateralToken" | "this", subject: Hex): Setting<bigint> => {
    const idData = AbiCoder.defaultAbiCoder().encode(["string", "address"], [kind, subject]);

    return {
      name: `the cap of ${name}`,
      read: () => fork.view(vault.absoluteCap(keccak256(idData))),
      write: async (cap) => {
        const raise = vault.increaseAbsoluteCap(idData, cap);
        const isSubmitted = (await fork.view(vault.executableAt(raise.data))) > 0n;
        const waitS = Number(await fork.view(vault.timelock(vaultAbi.selectorOf("increaseAbsoluteCap"))));

        return [...(isSubmitted ? [] : [vault.submit(raise.data)]), { ...raise, waitS }];
      },
    };
  };

  return {
    ownersRights: [vault.setCurator(owner)],
    notes: ["Only the curator raises a cap, so the owner made itself the curator.", NOT_RESTORED],

    async listSettings() {
      const routes = await readList(fork, vault.adaptersLength(), vault.adapters);

      return [
        ...assets.map(({ symbol, token }) => toCap(symbol, "collateralToken", token)),
        ...routes.map((route) => toCap(`the route ${route}`, "this", route)),
      ];
    },
  };
}
