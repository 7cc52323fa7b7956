import { expect } from "chai";
import { readCommandLine } from "../../../../committee/commands/arguments.ts";
import { diagnoseWebhook } from "../../../../committee/commands/doctor/webhook.ts";
import { aCheck } from "../../../fixtures/committee/aCheck.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { aReceiver, closeAll } from "../../alerts/aWebhook.ts";

async function examine(webhook: string | undefined, sendsTest: boolean): Promise<string> {
  const { lines, check } = aCheck();
  const config = aConfig({ tripwires: { webhook } });
  await diagnoseWebhook({ config, check }, sendsTest, new AbortController().signal);
  return lines.join("\n");
}

describe("The doctor of the webhook", () => {
  afterEach(closeAll);

  it("sends one alert with --test-alert, and none without", async () => {
    const { url, heard } = await aReceiver();
    expect(readCommandLine(["doctor", "--config", "n.json", "--test-alert"])).to.include({ testAlert: true });
    expect(await examine(url, false)).to.match(/^ok .* in the form json, was not tried: add --test-alert$/);
    expect(heard).to.have.length(0);
    expect(await examine(url, true)).to.match(/^ok .* took a test alert. It answered with the status 200\./);
    expect(heard.map(({ body }) => body["event"])).to.deep.equal(["tripwire.test"]);
  });

  it("fails with what the receiver answered, but without its key", async () => {
    const { url, heard, close } = await aReceiver(() => [404, "no_service\u001b DoctorsWebhookKey"]);
    expect(await examine(`${url}/DoctorsWebhookKey`, true)).to.match(
      /^FAIL .* status 404: no_service +\*\*\*$/,
    );
    expect(heard).to.have.length(1);
    close();
    expect(await examine(url, true)).to.match(/^FAIL .* see that it runs.* It did not answer/);
  });

  it("fails where the URL lacks the chat or the key, and where there is none to test", async () => {
    const { url } = await aReceiver();
    expect(await examine(`${url}/v2/enqueue`, false)).to.match(/^FAIL .*\?routing_key=KEY$/);
    expect(await examine(`${url}/bot1:DoctorsToken/sendMessage?chat_id=`, false)).to.match(
      /^FAIL .*\?chat_id=CHAT$/,
    );
    expect(await examine(undefined, true)).to.match(/^FAIL .* name its URL in "tripwires.webhook"$/);
    expect(await examine(undefined, false)).to.equal("");
  });
});
