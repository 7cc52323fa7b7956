export function recordDerived(write: () => Promise<void>): Promise<void>;
export function refreshDerived(node: string): void;
