import type { ComponentChildren } from "preact";

export const Updating = () => <span class="badge unknown">Being updated</span>;

interface Props {
  /** Whether the panel's figures are of an older block than others on the screen. */
  readonly isLagging: boolean;
  readonly children: ComponentChildren;
}

export const PanelHead = ({ isLagging, children }: Props) => (
  <div class="asset-head">
    <h2>{children}</h2>
    {isLagging && <Updating />}
  </div>
);
