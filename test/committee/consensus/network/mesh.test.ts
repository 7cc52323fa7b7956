import { expect } from "chai";
import { createPrivateKey } from "node:crypto";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";
import { connect as connectWithTls } from "node:tls";
import type { ConnectionOptions } from "node:tls";
import { WebSocket } from "ws";
import { systemClock } from "../../../../committee/lib/clock.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { HttpError, MOST_CONNECTIONS, openServer } from "../../../../committee/lib/http-server.ts";
import { splitSocket } from "../../../../committee/lib/schema.ts";
import { Mesh } from "../../../../committee/consensus/network/mesh.ts";
import { createTlsOptions } from "../../../../committee/consensus/network/tls.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { createTransportKey } from "../../../fixtures/committee/newKeys.ts";

const ORACLE: Hex = `0x${"0a".repeat(20)}`;
const keys = Array.from({ length: 4 }, () => createTransportKey());

const tlsOf = (member: number, key = member) =>
  createTlsOptions({ member, chainId: 31_337, oracle: ORACLE, key: createPrivateKey(keys[key]!.pem) });

/** Resolves when a socket is closed, with or without an error. */
const waitForClose = (socket: Socket | WebSocket) =>
  new Promise((resolve) => socket.on("error", () => undefined).on("close", resolve));

describe("The mesh transport on loopback", function () {
  this.timeout(20_000);
  const running: Mesh[] = [];
  const forwarders: Server[] = [];

  interface Options {
    readonly key?: number;
    readonly oracle?: Hex;
    readonly chainId?: number;
    readonly warnings?: unknown[][];
    readonly listen?: string;
    readonly refused?: string[];
    readonly received?: [number, string][];
    readonly addresses?: readonly string[];
  }

  /** Starts a member; peers with a lower index dial it, so only the addresses of higher ones are needed. */
  async function start(member: number, members: number, options: Options = {}): Promise<Mesh> {
    const mesh = new Mesh({
      member,
      chainId: options.chainId ?? 31_337,
      oracle: options.oracle ?? ORACLE,
      listen: options.listen ?? "127.0.0.1:0",
      key: createPrivateKey(keys[options.key ?? member]!.pem),
      peers: Array.from({ length: members }, (_, index) => ({
        member: index,
        address: options.addresses?.[index] ?? "127.0.0.1:1",
        publicKey: keys[index]!.publicKey,
      })).filter((peer) => peer.member !== member),
      clock: systemClock,
      log: { ...silentLogger, warn: (...entry: unknown[]) => void options.warnings?.push(entry) },
      onRefused: (reason) => options.refused?.push(reason),
    });
    running.push(mesh);
    await mesh.start({
      onMessage: (from, payload) => options.received?.push([from, payload]),
      onConnected: () => undefined,
      onDisconnected: () => undefined,
    });
    return mesh;
  }

  /** A TCP forwarder to a member, which passes on what `change` makes of the caller's bytes. */
  async function forwardTo(mesh: Mesh, change: (bytes: Buffer) => Buffer): Promise<string> {
    const server = createServer((caller) => {
      const callee = connect(splitSocket(mesh.address()));
      caller.on("data", (bytes: Buffer) => callee.write(change(bytes)));
      callee.pipe(caller);
      void Promise.race([waitForClose(caller), waitForClose(callee)]).then(() => {
        caller.destroy();
        callee.destroy();
      });
    }).listen(0, "127.0.0.1");
    forwarders.push(server);
    await once(server, "listening");
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  /** Member 0 has dialled member 1, through a forwarder if there is a `change`. `received` and `refused` are the callee's. */
  async function connectPair(change?: (bytes: Buffer) => Buffer) {
    const received: [number, string][] = [];
    const refused: string[] = [];
    const callee = await start(1, 2, { received, refused });
    const address = change === undefined ? callee.address() : await forwardTo(callee, change);
    const caller = await start(0, 2, { addresses: ["", address] });
    await eventually("connected", () => caller.connected().length === 1 && callee.connected().length === 1);

    return { caller, callee, received, refused };
  }

  afterEach(async () => {
    for (const server of forwarders.splice(0)) server.close();
    await Promise.all(running.splice(0).map((mesh) => mesh.close()));
  });

  it("connects everybody with everybody and carries payloads both ways", async () => {
    const received: [number, string][][] = [[], [], []];
    const addresses: string[] = [];
    const meshes: Mesh[] = [];
    for (const member of [2, 1, 0]) {
      meshes[member] = await start(member, 3, { addresses, received: received[member]! });
      addresses[member] = meshes[member].address();
    }
    await eventually("the mesh is complete", () => meshes.every((mesh) => mesh.connected().length === 2));
    meshes[0]!.broadcast("from the lowest");
    meshes[2]!.send(0, "to the lowest");
    await eventually("all has come", () => received.flat().length === 3);
    expect(received[1]).to.deep.equal([[0, "from the lowest"]]);
    expect(received[2]).to.deep.equal([[0, "from the lowest"]]);
    expect(received[0]).to.deep.equal([[2, "to the lowest"]]);
  });

  it("refuses a caller without the key that is listed for it", async () => {
    const refused: string[] = [];
    const callee = await start(1, 2, { refused });
    const thief = await start(0, 2, { key: 3, addresses: ["", callee.address()] });
    await eventually("it is refused", () => refused.includes("handshake"));
    expect(callee.connected()).to.deep.equal([]);
    expect(callee.strangers()).to.deep.equal([0]);
    await eventually("it notices", () => thief.connected().length === 0);
    await start(0, 2, { addresses: ["", callee.address()] });
    await eventually("the member itself is there", () => callee.connected().length === 1);
    const before = refused.length;
    await eventually("the other calls again", () => refused.length > before);
    expect(callee.strangers()).to.deep.equal([]);
  });

  it("does not talk to a member that cannot prove itself", async () => {
    const refused: string[] = [];
    const impostor = await start(1, 2, { key: 3 });
    const caller = await start(0, 2, { addresses: ["", impostor.address()], refused });
    await eventually("it is refused", () => refused.includes("handshake"));
    expect(caller.connected()).to.deep.equal([]);
    expect(caller.strangers()).to.deep.equal([1]);
  });

  for (const [what, deployment] of [
    ["oracle", { oracle: `0x${"0b".repeat(20)}` }],
    ["chain", { chainId: 1 }],
  ] as const) {
    it(`keeps the members of another ${what} out`, async () => {
      const refused: string[] = [];
      const callee = await start(1, 2);
      const caller = await start(0, 2, { ...deployment, addresses: ["", callee.address()], refused });
      await eventually("it is refused", () => refused.length > 0);
      expect([callee.connected(), caller.connected(), caller.strangers()]).to.deep.equal([[], [], [1]]);
    });
  }

  it("refuses strangers, its own name and noise, and stays up", async () => {
    const refused: string[] = [];
    const callee = await start(1, 2, { refused });
    const target = splitSocket(callee.address());
    const callers: readonly ConnectionOptions[] = [
      { rejectUnauthorized: false },
      tlsOf(9, 3),
      tlsOf(1),
      { ...tlsOf(0), minVersion: "TLSv1.2", maxVersion: "TLSv1.2" },
    ];
    for (const caller of callers) await waitForClose(connectWithTls({ ...target, ...caller }).resume());
    await waitForClose(connect(target).end("hello, is anybody there?").resume());
    await eventually("all are counted", () => refused.length === callers.length + 1);
    expect(new Set(refused)).to.deep.equal(new Set(["handshake"]));

    await start(0, 2, { addresses: ["", callee.address()] });
    await eventually("a peer still gets in", () => callee.connected().length === 1);
  });

  it("does not take one member for another at its address", async () => {
    const refused: string[] = [];
    const third = await start(2, 3);
    const caller = await start(0, 3, { addresses: ["", third.address(), "127.0.0.1:1"], refused });
    await eventually("it is refused", () => refused.includes("handshake"));
    expect([caller.connected(), third.connected()]).to.deep.equal([[], []]);
  });

  it("says once that members upgrade together when a caller does not speak TLS", async () => {
    const warnings: unknown[][] = [];
    const callee = await start(1, 2, { warnings });
    for (let calls = 0; calls < 2; calls++) await waitForClose(new WebSocket(`ws://${callee.address()}`));
    expect(warnings).to.have.length(1);
    expect(warnings[0]![0]).to.deep.equal({ event: "peer.no-tls", members: [0] });
    expect(warnings[0]![1]).to.contain("All members must upgrade together.");

    await start(0, 2, { addresses: ["", callee.address()] });
    await eventually("the member is there", () => callee.connected().length === 1);
    await waitForClose(new WebSocket(`ws://${callee.address()}`));
    expect(warnings).to.have.length(1);
  });

  it("says so too when a member that it dials does not speak TLS", async () => {
    const warnings: unknown[][] = [];
    const refused: string[] = [];
    const plain = await openServer("127.0.0.1:0", { name: "peer", key: "" }, (_, response) => response.end());
    try {
      await start(0, 2, { addresses: ["", plain.address], warnings, refused });
      await eventually("it has tried twice", () => refused.length >= 2);
      expect(warnings.map(([fields]) => fields)).to.deep.equal([{ event: "peer.no-tls", members: [1] }]);
    } finally {
      await plain.close();
    }
  });

  it("gives up a handshake after five seconds, on either side", async () => {
    const refused: string[] = [];
    const callee = await start(1, 2);
    const silent = await forwardTo(callee, () => Buffer.alloc(0));
    await start(0, 2, { addresses: ["", silent], refused });

    const begun = Date.now();
    await waitForClose(connect(splitSocket(callee.address())));
    expect(Date.now() - begun).to.be.within(4_500, 15_000);
    await eventually("the caller gives up", () => refused.length > 0);
  });

  it("closes the oldest stranger's connection beyond its limit, and never a member's", async () => {
    const { caller, callee } = await connectPair();

    const strangers: Socket[] = [];
    while (strangers.length <= MOST_CONNECTIONS) {
      const stranger = connect(splitSocket(callee.address())).on("error", () => undefined);
      strangers.push(stranger);
      await once(stranger, "connect");
      expect(caller.connected()).to.deep.equal([1]);
    }
    await eventually("the oldest is closed", () => strangers[0]!.destroyed);
    expect([caller.connected(), strangers.at(-1)!.destroyed]).to.deep.equal([[1], false]);

    const begun = Date.now();
    await callee.close();
    expect(Date.now() - begun, "strangers do not hold up its end").to.be.below(2_000);
  });

  it("works through a forwarder, which can neither read a payload nor use the same bytes again", async () => {
    const seen: Buffer[] = [];
    const { caller, callee, received } = await connectPair((bytes) => (seen.push(bytes), bytes));
    caller.broadcast("a secret");
    await eventually("it is heard", () => received.length === 1);
    expect(Buffer.concat(seen).includes("Upgrade")).to.equal(false);

    await caller.close();
    await eventually("gone", () => callee.connected().length === 0);
    await waitForClose(connect(splitSocket(callee.address())).end(Buffer.concat(seen)).resume());
    expect([received, callee.connected()]).to.deep.equal([[[0, "a secret"]], []]);
  });

  const changes: Readonly<Record<string, (bytes: Buffer) => Buffer>> = {
    changed: (bytes) => Buffer.concat([bytes.subarray(0, -1), Buffer.from([bytes.at(-1)! ^ 1])]),
    repeated: (bytes) => Buffer.concat([bytes, bytes]),
  };
  for (const [what, change] of Object.entries(changes)) {
    it(`ends a session in which a frame is ${what} on its way`, async () => {
      let pass = (bytes: Buffer) => bytes;
      const { caller, received, refused } = await connectPair((bytes) => pass(bytes));

      pass = (bytes) => {
        pass = (later) => later;
        return change(bytes);
      };
      caller.broadcast("one");
      await eventually("it is ended", () => refused.includes("frame"));
      expect(received.length).to.be.at.most(what === "repeated" ? 1 : 0);
    });
  }

  it("ends a session in which a frame is left out", async () => {
    let isDropping = false;
    const { caller, received, refused } = await connectPair((bytes) => {
      const passed = isDropping ? Buffer.alloc(0) : bytes;
      isDropping = false;
      return passed;
    });

    isDropping = true;
    caller.broadcast("one");
    await eventually("it is dropped", () => !isDropping);
    caller.broadcast("two");
    await eventually("it is ended", () => refused.includes("frame"));
    expect(received).to.deep.equal([]);
  });

  it("ends a session at a frame that is too large", async () => {
    const received: [number, string][] = [];
    const callee = await start(1, 2, { received });
    const socket = new WebSocket(`wss://${callee.address()}`, tlsOf(0));
    await once(socket, "open");
    socket.send("small");
    socket.send("x".repeat(128 * 1024 + 1));
    await waitForClose(socket);
    expect(received).to.deep.equal([[0, "small"]]);
  });

  it("comes back after a peer restarted", async () => {
    const { caller, callee } = await connectPair();
    const address = callee.address();
    await callee.close();
    await eventually("gone", () => caller.connected().length === 0);
    await start(1, 2, { listen: address });
    await eventually("back", () => caller.connected().length === 1);
  });

  it("hears what a member said right before it stopped", async () => {
    const { caller, received } = await connectPair();
    caller.broadcast("the last word");
    await caller.close();
    await eventually("it is heard", () => received.length === 1);
    expect(received).to.deep.equal([[0, "the last word"]]);
  });

  it("ends a session that sends more than its share", async () => {
    const { caller: flooder, received, refused } = await connectPair();
    let sent = 0;
    await eventually("it is cut off", () => {
      for (let i = 0; i < 1_000; i++) flooder.broadcast("flood");
      sent += 1_000;
      return refused.includes("rate");
    });
    expect(received.length).to.be.lessThan(sent / 2);
  });

  it("says in a sentence that its port is taken", async () => {
    const mesh = await start(1, 2);
    const error = await start(0, 2, { listen: mesh.address() }).catch((caught: unknown) => caught);

    expect(error).to.be.instanceOf(HttpError);
    expect((error as Error).message).to.match(/cannot listen on .*: the port is in use\. Free it or change/);
  });
});
