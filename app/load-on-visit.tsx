import type { FunctionComponent } from "preact";
import { useEffect, useState } from "preact/hooks";

/** A tab, or a part of one, whose code is loaded on the first visit, so that a voter on a slow phone does not wait for it. */
export const loadOnVisit =
  <Props extends object>(load: () => Promise<FunctionComponent<Props>>): FunctionComponent<Props> =>
  (props) => {
    const [loaded, setLoaded] = useState<{ readonly Screen: FunctionComponent<Props> } | "failed" | null>(
      null,
    );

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
