import type { FunctionComponent } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Shown } from "./feeds.ts";

type Tab = FunctionComponent<Shown & { readonly id: string }>;

/** A tab, or a part of one, whose code is loaded on the first visit, so that a voter on a slow phone does not wait for it. */
export const loadOnVisit =
  (load: () => Promise<Tab>): Tab =>
  (props) => {
    const [loaded, setLoaded] = useState<{ readonly Screen: Tab } | "failed" | null>(null);

    useEffect(() => {
      load()
        .then((Screen) => ({ Screen }))
        .then(setLoaded, () => {
          setLoaded("failed");
        });
    }, []);

    if (loaded === "failed")
      return (
        <p class="trouble" role="alert">
          This tab could not be loaded from the node. Reload the page.
        </p>
      );

    return loaded && <loaded.Screen {...props} />;
  };
