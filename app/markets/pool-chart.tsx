import { useEffect, useState } from "preact/hooks";
import type { Shown } from "../feeds.ts";
import { History } from "./history.tsx";
import type { Moment } from "./levels.ts";
import type { AssetView, PoolView } from "./pools.ts";

const WIDE = "(min-width: 60rem)";

/** A narrow screen leaves the chart to each asset's page, and so asks for none of its figures. */
export function useIsWide(): boolean {
  const [isWide, setWide] = useState(matchMedia(WIDE).matches);

  useEffect(() => {
    const query = matchMedia(WIDE);
    const follow = (): void => {
      setWide(query.matches);
    };

    follow();
    query.addEventListener("change", follow);
    return () => {
      query.removeEventListener("change", follow);
    };
  }, []);

  return isWide;
}

interface Props {
  readonly pool: PoolView;
  /** The gravest first. */
  readonly assets: readonly AssetView[];
  readonly moment: Moment;
  readonly shown: Shown;
  readonly newestId: string;
}

/** The history of one of a pool's assets. It begins with the gravest, and changes only when the reader chooses. */
export function PoolChart({ assets, ...shared }: Props) {
  const [chosenId, setChosenId] = useState(assets[0]?.id);
  const asset = assets.find(({ id }) => id === chosenId) ?? assets[0];
  if (asset === undefined) return null;

  return (
    <History {...shared} asset={asset} markets={asset.markets.slice(0, 1)}>
      <select
        aria-label="History of"
        value={asset.id}
        onChange={(event) => {
          setChosenId(event.currentTarget.value);
        }}
      >
        {shared.pool.assets.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </select>
    </History>
  );
}
