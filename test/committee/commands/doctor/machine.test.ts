import { expect } from "chai";
import { generateKeyPairSync } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { diagnoseMachine } from "../../../../committee/commands/doctor/doctor.ts";
import { startStatusServer } from "../../../../committee/lib/http-server.ts";
import type { StatusServer } from "../../../../committee/lib/http-server.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { aCheck } from "../../../fixtures/committee/aCheck.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";

const ANY_PORT = "127.0.0.1:0";

describe("The doctor of a node's machine", () => {
  let folder: string;
  let server: StatusServer | null;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-doctor-"));
    server = null;
  });

  afterEach(async () => {
    await server?.close();
    rmSync(folder, { recursive: true });
  });

  const examine = async (store: string, overrides: Record<string, unknown> = {}) => {
    const { lines, check } = aCheck();
    const config = aConfig({
      store,
      http: { listen: ANY_PORT },
      transport: { listen: ANY_PORT, peers: [] },
      ...overrides,
    });
    await diagnoseMachine(config, generateKeyPairSync("ed25519").privateKey, check);
    return lines;
  };

  /** What the node says of the same store. */
  const refusalOf = (store: string): string => {
    try {
      openSqliteStore(store).close();
    } catch (error) {
      return (error as Error).message;
    }
    return "It was opened.";
  };

  const occupy = async (name: string) => {
    const status = () => ({ name, member: 0 });
    server = await startStatusServer(ANY_PORT, {
      checks: () => [],
      status,
      metrics: () => Promise.resolve(""),
    });
    return server.address;
  };

  it("finds a store and two ports well, and changes nothing", async () => {
    const store = join(folder, "store.sqlite");
    expect(await examine(store)).to.deep.equal([
      `ok store: ${store} will be created`,
      `ok status page: ${ANY_PORT} is free`,
      `ok transport: ${ANY_PORT} is free`,
    ]);
    expect(readdirSync(folder)).to.deep.equal([]);
    openSqliteStore(store).close();
    const before = readFileSync(store);
    expect((await examine(store))[0]).to.equal(`ok store: ${store} can be opened`);
    expect(readFileSync(store).equals(before)).to.equal(true);
    expect(readdirSync(folder)).to.deep.equal(["store.sqlite"]);
  });

  it("refuses a store that the node would refuse, in the same words", async () => {
    writeFileSync(join(folder, "letter.txt"), "This is no database, only a letter.".repeat(100));
    mkdirSync(join(folder, "folder"));
    const held = openSqliteStore(join(folder, "held.sqlite"));
    for (const name of ["letter.txt", "folder", "nowhere/store.sqlite", "held.sqlite"]) {
      const store = join(folder, name);
      expect((await examine(store))[0]).to.equal(`FAIL store: ${refusalOf(store)}`);
    }
    held.close();
  });

  it("refuses ports that something else holds", async () => {
    const listen = await occupy("a stranger");
    const lines = await examine(join(folder, "store.sqlite"), {
      http: { listen },
      transport: { listen, peers: [] },
    });
    expect(lines[1]).to.match(/^FAIL status page: The status server cannot listen on .*: the port is in use/);
    expect(lines[2]).to.match(/^FAIL transport: The transport cannot listen on .* Free it or change/);
  });

  it("refuses one port for both", async () => {
    const listen = await occupy("a stranger");
    await server!.close();
    server = null;
    const lines = await examine(join(folder, "store.sqlite"), {
      http: { listen },
      transport: { listen, peers: [] },
    });
    expect(lines[1]).to.equal(`ok status page: ${listen} is free`);
    expect(lines[2]).to.match(/^FAIL transport: The transport cannot listen on /);
  });

  it("leaves them to the node itself where it is running", async () => {
    const listen = await occupy("breakwater-0");
    const lines = await examine(join(folder, "store.sqlite"), { http: { listen } });
    expect(lines).to.deep.equal(["ok store and ports: in use by this node, which is running"]);
  });
});
