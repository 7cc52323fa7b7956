import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { openEndpoint } from "../../../committee/chain/endpoint.ts";
import { BreakwaterError, messageOf } from "../../../committee/lib/errors.ts";
import { startStatusServer } from "../../../committee/lib/http-server.ts";
import { createLogger } from "../../../committee/lib/logger.ts";
import { hideKeysOf, hostOf, redact } from "../../../committee/lib/secrets.ts";
import { redactConfig } from "../../../committee/config.ts";
import { aConfig } from "../../fixtures/committee/aConfig.ts";

/** Where providers put a key, and the key as it is meant. */
const URLS = [
  ["https://eth-mainnet.g.alchemy.com/v2/aB3-Path_Key9", "aB3-Path_Key9"],
  ["https://lb.drpc.org/ogrpc?network=ethereum&dkey=Query+Key/1==", "Query+Key/1=="],
  ["https://me:p%40ss-Word1@node.dao.org/rpc", "p@ss-Word1"],
  ["wss://0f9e8d7c6b5a4f3e.eth.rpc.rivet.cloud/", "0f9e8d7c6b5a4f3e"],
  ["http://127.0.0.1:8545/Short7", "Short7"],
] as const;

describe("Keys in the URLs of endpoints", () => {
  for (const [url, key] of URLS) {
    it(`are hidden as they are typed, meant and encoded: ${new URL(url).protocol}//${hostOf(url)}`, () => {
      expect(hideKeysOf(url)).to.equal(true);
      const encoded = encodeURIComponent(key);
      const forms = [
        url,
        encodeURIComponent(url),
        key,
        encoded,
        encoded.toLowerCase(),
        `?apikey=${encoded}&x=1`,
      ];
      for (const form of forms) {
        const shown = redact(`request to ${form} failed`);
        expect(shown).to.match(/^request to .* failed$/);
        expect(shown).not.to.include(key).and.not.to.include(encoded);
      }
    });
  }

  it("leave the rest of an address readable", () => {
    expect(hostOf("https://eth-mainnet.g.alchemy.com/v2/key")).to.equal("eth-mainnet.g.alchemy.com");
    expect(hostOf("wss://0f9e8d7c6b5a4f3e.eth.rpc.rivet.cloud/")).to.equal("***.eth.rpc.rivet.cloud");
    expect(hostOf(`http://${hostOf("wss://0f9e8d7c.rivet.cloud/")}`), "twice").to.equal("***.rivet.cloud");
    for (const url of [
      "http://127.0.0.1:8545",
      "https://api.avax.network/ext/bc/C/rpc",
      "http://geth:8545/",
    ]) {
      expect(hideKeysOf(url)).to.equal(false);
      expect(redact(url)).to.equal(url);
    }
  });

  it("hide what a user and a password become in a request", () => {
    hideKeysOf("https://operator:open-Sesame@node.dao.org");
    expect(redact('{"operator":"operator"}')).to.equal('{"operator":"***"}');
    expect(redact(`Basic ${Buffer.from("operator:open-Sesame").toString("base64")}`)).to.equal("Basic ***");
  });

  describe("reach nobody", () => {
    const URL_WITH_KEY = "http://127.0.0.1:1/v2/MINE-and-0nly-mine";
    const KEY = "MINE-and-0nly-mine";
    before(() => {
      openEndpoint(URL_WITH_KEY, 100).close();
    });

    it("through an error, whoever wrote its text", () => {
      expect(messageOf(new TypeError(`Failed to parse URL from ${URL_WITH_KEY}`))).not.to.include(KEY);
      const error = new BreakwaterError("X", `The endpoint says: no such key ${KEY}`);
      expect(`${error.message} ${error.stack ?? ""}`).not.to.include(KEY);
    });

    it("through a line of the log", () => {
      const lines: string[] = [];
      const log = createLogger("info", { node: "n" }, { write: (line) => lines.push(line) });
      log.warn({ event: "x", nested: { reason: `GET ${URL_WITH_KEY}` } }, `No ${KEY}.`);
      expect(lines).to.have.length(1);
      expect(lines[0]).to.include("***").and.not.to.include(KEY);
    });

    it("through a page of the node", async () => {
      const server = await startStatusServer("127.0.0.1:0", {
        checks: () => [{ name: "mirrors", ok: false, advice: `Look at ${URL_WITH_KEY}` }],
        status: () => ({ reason: KEY }),
        metrics: () => Promise.resolve(`failures{host="${URL_WITH_KEY}"} 1`),
      });
      try {
        for (const path of ["readyz", "status", "metrics"]) {
          const page = await (await fetch(`http://${server.address}/${path}`)).text();
          expect(page, path).to.include("***").and.not.to.include(KEY);
        }
      } finally {
        await server.close();
      }
    });

    it("through the configuration that /status shows", () => {
      const rpcUrls = [URL_WITH_KEY, "https://0f9e8d7c6b5a4f3e.eth.rpc.rivet.cloud/"];
      const shown = JSON.stringify(redactConfig(aConfig({ chain: { rpcUrls } })));
      expect(shown).to.include('["http://127.0.0.1:1","https://***.eth.rpc.rivet.cloud"]');
    });

    it("through what a library says on the console, nor through an error that nobody caught", () => {
      const module = new URL("../../../committee/chain/endpoint.ts", import.meta.url).href;
      const script = `
        const [, module, url, key] = process.argv;
        (await import(module)).openEndpoint(url, 100);
        console.log("out", url);
        console.warn("warning", { url });
        process.emitWarning("about " + key);
        setTimeout(() => { throw new Error("uncaught " + key, { cause: new Error("by " + key) }); }, 10);`;
      const args = ["--input-type=module", "-e", script, module, URL_WITH_KEY, KEY];
      const env = { ...process.env, NODE_NO_WARNINGS: "" };
      const { stdout, stderr, status } = spawnSync(process.execPath, args, { encoding: "utf8", env });
      expect(status).to.equal(1);
      expect(stdout).to.include("out http://127.0.0.1:1/***").and.not.to.include(KEY);
      expect(stderr).to.include("warning").and.include("about ***").and.include("uncaught ***");
      expect(stderr).not.to.include(KEY);
    });
  });
});
