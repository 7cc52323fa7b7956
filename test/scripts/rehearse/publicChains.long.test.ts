import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect } from "chai";
import { SECRET_KEY } from "../../fixtures/fork/aLimitedProxy.ts";
import type { Plan } from "../../fixtures/fork/aPublicChain.ts";
import { aWorkplace } from "../../fixtures/fork/aWorkplace.ts";
import type { Workplace } from "../../fixtures/fork/aWorkplace.ts";
import { aPublicPool } from "../../fixtures/fork/publicPools.ts";
import type { Fault } from "../../fixtures/fork/withFault.ts";

const SAVED = ".breakwater/rehearsal/answers.json.gz";

describe("Venus with pivots, on a chain like BNB Chain behind a free endpoint", function () {
  this.timeout(1_800_000);
  let pool: Awaited<ReturnType<typeof aPublicPool>>;
  const endpoints: { close(): void }[] = [];
  const places: Workplace[] = [];

  async function open(plan: Plan = {}, fault?: Fault) {
    const endpoint = await pool.serve(plan);
    const place = aWorkplace(fault);
    endpoints.push(endpoint);
    places.push(place);

    return { endpoint, place, fork: ["--fork", endpoint.url, ...pool.options] };
  }

  before(async () => {
    pool = await aPublicPool("bnb");
  });

  afterEach(() => {
    for (const endpoint of endpoints.splice(0)) endpoint.close();
    for (const place of places.splice(0)) place.remove();
  });

  it("gets a partial report from assess within 600 requests, and no figure is called the pool's", async () => {
    const { endpoint, place } = await open();

    const { code, stdout, stderr } = await place.run("assess", "--rpc", endpoint.url, ...pool.options);

    expect(code, stderr).to.equal(0);
    expect(endpoint.asked.length).to.be.at.most(600);
    expect(stderr.split("\n")[0]).to.match(/logs of 10 blocks at a time.*--borrowers/);
    expect(stdout)
      .to.contain("These figures cover 60 % of the debt")
      .and.not.match(/the pool's score/i);
  });

  it("is refused by assess within 30 requests if the endpoint gives no logs, with the way out", async () => {
    const { endpoint, place } = await open({ logBlocks: 0 });

    const { code, stderr } = await place.run("assess", "--rpc", endpoint.url, ...pool.options);

    expect([code, endpoint.asked.length <= 30]).to.deep.equal([1, true]);
    expect(stderr).to.match(/gives no logs.*--borrowers/);
  });

  it("is searched further by each run of assess, however small its budget", async () => {
    const { endpoint, place } = await open();
    const readRequestsLeft = async (): Promise<number> => {
      const { stderr } = await place.run("assess", "--rpc", endpoint.url, ...pool.options, "--requests", "5");

      return Number(/up to ([\d,]+) requests/.exec(stderr)?.[1]?.replaceAll(",", ""));
    };

    const first = await readRequestsLeft();
    expect(await readRequestsLeft()).to.be.below(first);
  });

  it("is credited with refusing a stuck feed, and the rehearsal can be repeated without a network", async () => {
    const { endpoint, place, fork } = await open();

    const { passed, drills, report } = await place.rehearse(fork, "stuck-feed", "rungs");
    expect(passed).to.deep.equal(["stuck-feed", "rungs"]);
    expect(drills["stuck-feed"].summary).to.contain("own oracle refused the wrong price of USDC, WETH");
    expect(drills.rungs.notes?.join()).to.contain("60 % of the pool's debt");
    expect(endpoint.asked.length).to.be.at.most(2_000);

    const saved = gunzipSync(readFileSync(join(place.folder, SAVED))).toString();
    expect(saved).to.not.contain(SECRET_KEY).and.not.contain("127.0.0.1");

    endpoint.close();
    const elsewhere = aWorkplace();
    places.push(elsewhere);
    expect((await elsewhere.rehearse(["--replay", join(place.folder, SAVED)])).report).to.deep.equal(report);
  });

  it("blames no policy if the fork leaves the pivots behind, and opens its own loans without any logs", async () => {
    const fault = { file: "scripts/fork/links.ts", right: "...byName, ...byCheck]", wrong: "...byName]" };
    const { place, fork } = await open({ logBlocks: 0 }, fault);

    const { drills, failures, report } = await place.rehearse(fork, "crash", "rungs");

    expect([failures, drills.crash.outcome, drills.rungs.outcome]).to.deep.equal([[], "not run", "passed"]);
    expect(report.verdict).to.contain("The fork is at fault");
    expect(drills.rungs.notes?.join()).to.contain("the drill opened its own");
  });

  it("rehearses on the listed borrowers' loans without any logs, and first says what the endpoint can do", async () => {
    const { place, fork } = await open({ logBlocks: 0 });
    const borrowers = (await pool.connection.ethers.getSigners()).slice(1, 6);
    writeFileSync(join(place.folder, "borrowers.txt"), borrowers.map(({ address }) => address).join("\n"));

    const { code, stdout, stderr } = await place.run(
      "rehearse",
      ...fork,
      "--borrowers",
      "borrowers.txt",
      "--drill",
      "rungs",
    );

    expect(code, stderr).to.equal(0);
    expect(stderr).to.match(
      /The endpoint keeps old state[^]*A pool takes about [\d,]+ requests[^]*5 listed accounts/,
    );
    expect(stderr).to.contain("It leaves out");
    expect(stdout).to.not.match(/opened its own|of the pool's debt/);
  });

  it("ends with the way out if the quota is spent, and last says how to report that", async () => {
    const ofAssess = await open({ quota: 40 });
    const assessed = await ofAssess.place.run("assess", "--rpc", ofAssess.endpoint.url, ...pool.options);
    expect(assessed).to.include({ code: 1, stdout: "" });
    expect(assessed.stderr).to.match(/nothing left for today\. .*again/);

    const { place, fork } = await open({ quota: 40 });
    const { code, stderr } = await place.run("rehearse", ...fork);
    expect(code).to.equal(1);
    expect(stderr).to.contain("What was read is kept");
    expect(stderr.trim().split("\n").at(-1)).to.contain(`attach ${SAVED} to a bug report`);
  });

  it("refuses to replay what is no saved rehearsal", async () => {
    const { place } = await open();
    writeFileSync(join(place.folder, "report.txt"), "Some text");

    const { code, stderr } = await place.run("rehearse", "--replay", "report.txt");

    expect(code).to.equal(1);
    expect(stderr).to.contain("report.txt is no saved rehearsal");
  });
});
