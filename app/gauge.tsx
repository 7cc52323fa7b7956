import { healthInWords, triggerInWords } from "./format.ts";

interface GaugeProps {
  readonly health: number;
  /** Of the standing terms, or of the offered ones. */
  readonly triggers: Triggers | null;
}

export interface Triggers {
  readonly now: number;
  readonly low: number;
  readonly high: number;
  readonly isOffered: boolean;
}

/** Above this margin over 1 a loan stands at the end of the scale. */
const WIDEST_MARGIN = 1.5;

/** A loan's health on a scale with its liquidation and its triggers. The legend says in words all that the bar shows. */
export function Gauge({ health, triggers }: GaugeProps) {
  // A loop lives between 1 and 1.05, so the scale follows the loan.
  const highest = (triggers?.high ?? 100_00) / 1e4;
  const margin = Math.max(Math.min(Math.abs(health - 1), WIDEST_MARGIN), highest - 1, 0.01);
  const from = Math.min(1 - 0.2 * margin, health - 0.1 * margin);
  const to = 1 + 1.15 * margin;
  const place = (value: number): string => `${100 * Math.min(0.99, (value - from) / (to - from))}%`;

  return (
    <div class="gauge">
      <div class="scale" aria-hidden="true">
        <span class="zone rising" style={{ width: triggers ? place(triggers.high / 1e4) : 0 }} />
        <span class="zone repaid" style={{ width: triggers ? place(triggers.now / 1e4) : 0 }} />
        <span class="zone lost" style={{ width: place(1) }} />
        <span class="needle" style={{ left: place(health) }} />
      </div>
      <ul class="terms" aria-label="The loan's health on its scale">
        <li>
          <span class="key lost" /> Liquidation below 1
        </li>
        {triggers && (
          <li>
            <span class="key repaid" /> {triggers.isOffered ? "Offered trigger" : "Trigger"}{" "}
            {triggerInWords(triggers.now)}
          </li>
        )}
        {triggers && triggerInWords(triggers.high) !== triggerInWords(triggers.now) && (
          <li>
            <span class="key rising" /> Up to {triggerInWords(triggers.high)} at a high score
          </li>
        )}
        <li>
          <span class="key needle" /> Now {healthInWords(health)}
        </li>
      </ul>
    </div>
  );
}
