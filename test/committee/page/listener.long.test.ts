import { expect } from "chai";
import { createHook } from "node:async_hooks";
import { readFileSync } from "node:fs";
import { startPage } from "../../../committee/page/listener.ts";

describe("startPage", function () {
  this.timeout(20_000);

  it("needs no package that `npm ci --omit=dev` leaves out, also for the check of a score", async () => {
    const lockfile = readFileSync(new URL("../../../package-lock.json", import.meta.url), "utf8");
    const { packages } = JSON.parse(lockfile) as { packages: Record<string, { dev?: boolean }> };
    const needed = ["esbuild", "preact", "uplot", "ethers", "zod", "onnxruntime-web"];
    expect(needed.filter((name) => packages[`node_modules/${name}`]!.dev)).to.deep.equal([]);
    const page = await startPage({ listen: "127.0.0.1:0", shows: "node", routes: {} });
    const checker = await (await fetch(`http://${page.address}/checker.js`)).text();
    await page.close();
    expect(checker).to.include("InferenceSession").and.not.include('import("onnxruntime-web');
  });

  it("packs a file once, however many ask for it at the same time", async () => {
    const page = await startPage({ listen: "127.0.0.1:0", shows: "node", routes: {} });
    let packings = 0;
    const hook = createHook({ init: (_, type) => (packings += type === "ZLIB" ? 1 : 0) }).enable();
    try {
      const ask = () =>
        fetch(`http://${page.address}/icon.svg`, { headers: { "accept-encoding": "identity" } });
      const answers = await Promise.all(Array.from({ length: 10 }, ask));
      expect(answers.map(({ status }) => status)).to.deep.equal(Array(10).fill(200));
      expect(packings).to.equal(1);
    } finally {
      hook.disable();
      await page.close();
    }
  });
});
