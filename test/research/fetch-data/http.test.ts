import { expect } from "chai";
import { hideKeysOf } from "../../../committee/lib/secrets.ts";
import { JsonClient } from "../../../research/fetch-data/http.ts";
import { FetchDataError } from "../../../research/fetch-data/errors.ts";
import { answer, aWorld } from "./doubles.ts";

const URL_ = "https://api.example.org/v1/things";

async function refusal(promise: Promise<unknown>): Promise<FetchDataError> {
  const outcome = await promise.then(
    () => new Error("nothing was refused"),
    (error: unknown) => error,
  );
  if (outcome instanceof FetchDataError) return outcome;
  throw outcome;
}

describe("JsonClient", () => {
  it("asks again after a rate limit, as long as the host says, and after a failure with doubling waits", async () => {
    const answers = [answer("slow", 429, { "retry-after": "7" }), answer("oops", 502), answer({ ok: 1 })];
    const world = aWorld(() => Promise.resolve(answers.shift()!));
    expect(await new JsonClient(world).get(URL_)).to.deep.equal({ ok: 1 });
    expect(world.slept).to.deep.equal([7000, 2000]);
  });

  it("takes the wait as a date too", async () => {
    const answers = [answer("slow", 503), answer({ ok: 1 })];
    const world = aWorld(() => Promise.resolve(answers.shift()!));
    const until = new Date(world.now() + 90_000).toUTCString();
    answers.unshift(answer("slow", 429, { "retry-after": until }));
    expect(await new JsonClient(world).get(URL_)).to.deep.equal({ ok: 1 });
    expect(world.slept).to.deep.equal([90_000, 2000]);
    expect(world.said).to.deep.equal(["api.example.org answered 429 (slow): asked again in 90 s."]);
  });

  it("leaves a host alone that bans it for longer than a run can wait", async () => {
    const world = aWorld(() => Promise.resolve(answer("banned", 418, { "retry-after": "259200" })));
    const error = await refusal(new JsonClient(world).get(URL_));
    expect([error.code, world.slept]).to.deep.equal(["FETCH_DENIED", []]);
    expect(error.message).to.contain("left alone until 2023-11-17 22:13 UTC");
  });

  it("asks again for an answer that was cut short", async () => {
    const cut = new ReadableStream({
      pull(controller) {
        controller.error(new TypeError("terminated"));
      },
    });
    const answers = [answer('[[1,"2'), new Response(cut), answer([1])];
    const world = aWorld(() => Promise.resolve(answers.shift()!));
    expect(await new JsonClient(world).get(URL_)).to.deep.equal([1]);
    expect(world.slept).to.deep.equal([1000, 2000]);
  });

  it("gives up after its attempts and says the host's own words", async () => {
    let asked = 0;
    const world = aWorld(() => {
      asked++;
      return Promise.resolve(answer("banned until tomorrow", 418));
    });
    const error = await refusal(new JsonClient(world).get(URL_));
    expect(error.code).to.equal("FETCH_BUSY");
    expect(error.message).to.contain("api.example.org answered 418 (banned until tomorrow)");
    expect(asked).to.equal(6);
    expect(world.slept).to.deep.equal([1000, 2000, 4000, 8000, 16_000]);
  });

  it("does not repeat a request that the host calls wrong", async () => {
    let asked = 0;
    const world = aWorld(() => {
      asked++;
      return Promise.resolve(answer({ msg: "bad" }, 400));
    });
    expect((await refusal(new JsonClient(world).get(URL_))).code).to.equal("FETCH_REFUSED");
    expect(asked).to.equal(1);
  });

  it("says that there is no internet", async () => {
    const failure = new TypeError("fetch failed", {
      cause: new Error("getaddrinfo ENOTFOUND api.example.org"),
    });
    const error = await refusal(new JsonClient(aWorld(() => Promise.reject(failure))).get(URL_));
    expect(error.code).to.equal("FETCH_NO_CONNECTION");
    expect(error.message).to.equal(
      "api.example.org cannot be reached (getaddrinfo ENOTFOUND api.example.org)",
    );
  });

  it("refuses what is never JSON", async () => {
    const world = aWorld(() => Promise.resolve(answer("<html>sign in</html>")));
    const error = await refusal(new JsonClient(world).get(URL_));
    expect(error.message).to.equal(
      'api.example.org answered something other than JSON ("<html>sign in</html>")',
    );
  });

  it("hands a name and a password over in a header, and repeats neither", async () => {
    const seen: [string, string | null][] = [];
    const world = aWorld((url, init) => {
      seen.push([url, new Headers(init?.headers).get("authorization")]);
      return Promise.resolve(answer(`no access for ${url} with pa%20ss as pa ss`, 401));
    });
    const url = "https://me:pa%20ss@api.example.org/v2/0123456789abcdef";
    hideKeysOf(url);
    const error = await refusal(new JsonClient(world).get(url));
    expect(seen).to.deep.equal([
      ["https://api.example.org/v2/0123456789abcdef", `Basic ${btoa("me:pa ss")}`],
    ]);
    expect(error.message).to.equal(
      "api.example.org answered 401 (no access for https://api.example.org/*** with *** as ***)",
    );
  });

  it("hides a key whole where only the start of the answer is repeated", async () => {
    const key = "9f8e7d6c5b4a39281706f5e4d3c2b1a0";
    const url = `https://api.example.org/v2/${key}`;
    hideKeysOf(url);
    for (const [status, shown] of [
      [500, 160],
      [200, 80],
    ] as const) {
      const words = `${"x".repeat(shown - 10)} ${key}`;
      const error = await refusal(
        new JsonClient(aWorld(() => Promise.resolve(answer(words, status)))).get(url),
      );
      expect(error.message).to.not.contain(key.slice(0, 5));
    }
  });

  it("keeps its distance between requests", async () => {
    const world = aWorld(() => Promise.resolve(answer([])));
    const client = new JsonClient(world);
    for (let i = 0; i < 3; i++) await client.get(URL_);
    expect(world.slept).to.deep.equal([150, 150]);
  });
});
