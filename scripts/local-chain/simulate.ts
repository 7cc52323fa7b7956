type Request = (method: string, params: unknown[]) => Promise<unknown>;

interface Frame {
  readonly error?: string;
  readonly logs?: readonly { readonly position?: string }[];
  readonly calls?: readonly Frame[];
  readonly type: string;
  readonly value?: string;
}

interface Simulation {
  readonly blockStateCalls: readonly {
    readonly stateOverrides?: object;
    readonly calls: readonly Readonly<Record<"from" | "to" | "data" | "value", string>>[];
  }[];
}

/** The logs of a call and of the calls below it that succeeded, in the order in which they were emitted. */
function logsOf({ error, logs = [], calls = [] }: Frame): readonly object[] {
  if (error !== undefined) return [];
  const before = (call: number) => logs.filter(({ position }) => Number(position ?? calls.length) === call);
  return [...calls.flatMap((call, i) => [...before(i), ...logsOf(call)]), ...before(calls.length)];
}

const movesEther = ({ type, value = "0x0", calls = [] }: Frame): boolean =>
  (type !== "DELEGATECALL" && BigInt(value) > 0n) || calls.some(movesEther);

/**
 * Hardhat's chain lacks `eth_simulateV1`, but traces single calls. That gives the same events where no ether moves and only the
 * last call changes storage. Null for any other request.
 */
export async function simulateByTraces(request: Request, params: readonly unknown[]): Promise<object | null> {
  const [
    {
      blockStateCalls: [block, ...later],
    },
    blockHash,
  ] = params as [Simulation, string];
  if (block === undefined || later.length > 0 || Object.keys(block.stateOverrides ?? {}).length > 0)
    return null;
  const done = [];
  for (const { from, to, data, value } of block.calls) {
    const trace = (tracer: string, tracerConfig: object) =>
      request("debug_traceCall", [
        { from, to, data, value, gasPrice: "0x0" },
        { blockHash },
        { tracer, tracerConfig },
      ]);
    const frame = (await trace("callTracer", { withLog: true })) as Frame;
    if (movesEther(frame)) return null;
    done.push({ status: frame.error === undefined ? "0x1" : "0x0", logs: logsOf(frame) });
    if (done.length === block.calls.length) break;
    const { pre, post } = (await trace("prestateTracer", { diffMode: true })) as Record<
      "pre" | "post",
      Record<string, object>
    >;
    const isChanged =
      Object.values(post).some((account) => "code" in account) ||
      [pre, post].flatMap((side) => Object.values(side)).some((account) => "storage" in account);
    if (isChanged) return null;
  }
  return [{ calls: done }];
}
