import { withNames } from "./format.ts";

const EXPLORERS: Readonly<Record<number, string>> = {
  1: "etherscan.io",
  10: "optimistic.etherscan.io",
  56: "bscscan.com",
  100: "gnosis.blockscout.com",
  137: "polygonscan.com",
  8_453: "basescan.org",
  42_161: "arbiscan.io",
  43_114: "snowtrace.io",
  59_144: "lineascan.build",
  534_352: "scrollscan.com",
  11_155_111: "sepolia.etherscan.io",
};

interface Props {
  readonly chainId: number;
  readonly txHash: string;
}

/** A link to the chain's block explorer. On a chain without a known one, the whole hash opens on demand. */
export function TransactionLink({ chainId, txHash }: Props) {
  const host = EXPLORERS[chainId];
  const label = `Transaction ${withNames(txHash, {})}`;

  return host === undefined ? (
    <details class="transaction">
      <summary>{label}</summary>
      <code>{txHash}</code>
    </details>
  ) : (
    <a class="transaction" href={`https://${host}/tx/${txHash}`} target="_blank" rel="noreferrer">
      {label}
    </a>
  );
}
