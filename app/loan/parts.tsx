import type { ComponentChildren } from "preact";
import { AssetMark } from "../asset-mark.tsx";
import type { Cost, Figure, GaugeView, Statement, Topic } from "./types.ts";

export const Statements = ({ of }: { readonly of: readonly Statement[] }) => (
  <>
    {of.map(({ lead, href, text, kind }, place) => (
      <p key={place} class={kind}>
        {lead !== undefined && (href === undefined ? <b>{lead}</b> : <a href={href}>{lead}</a>)} {text}
      </p>
    ))}
  </>
);

export const Explanation = ({
  title,
  gist,
  statements,
  costs,
  children,
}: Topic & { readonly children?: ComponentChildren }) => (
  <details class="topic">
    <summary>
      {title} {gist !== undefined && <span class="soft">{gist}</span>}
    </summary>
    <section>
      <Statements of={statements} />
      {costs !== undefined && <Costs of={costs} />}
      {children}
    </section>
  </details>
);

export const KeyFigure = ({ label, value, caption, asset, kind }: Figure & { readonly kind: string }) => (
  <p class={`figure ${kind}`}>
    <span>{label}</span>{" "}
    <b>
      {asset !== undefined && <AssetMark name={asset} />}
      {value}
    </b>{" "}
    <small>{caption}</small>
  </p>
);

export const Costs = ({ of }: { readonly of: readonly Cost[] }) => (
  <table class="costs">
    <caption>The first sale. If prices go on falling, more follow.</caption>
    <thead>
      <tr>
        <th scope="col">Who</th>
        <th scope="col">Repays</th>
        <th scope="col">Costs you</th>
      </tr>
    </thead>
    <tbody>
      {of.map(({ who, repaid, cost }) => (
        <tr key={who}>
          <th scope="row">{who}</th>
          <td>{repaid}</td>
          <td>{cost}</td>
        </tr>
      ))}
    </tbody>
  </table>
);

/** The figures beside it say in words where the needle stands. */
export const Gauge = ({ needle, zones }: GaugeView) => (
  <div class="gauge">
    <div class="scale" aria-hidden="true">
      {zones.toReversed().map(({ kind, end }) => (
        <span key={kind} class={`zone ${kind}`} style={{ width: `${100 * end}%` }} />
      ))}
      <span class="needle" style={{ left: `${100 * needle}%` }} />
    </div>
    <ul aria-label="The zones of the loan's health">
      {zones.map(({ kind, label }) => (
        <li key={kind}>
          <span class={`key ${kind}`} /> {label}
        </li>
      ))}
    </ul>
  </div>
);
