import { isGateMember } from "../../config.ts";
import type { NodeConfig } from "../../config.ts";
import { systemClock } from "../../lib/clock.ts";
import { hideKeysOf, hostOf } from "../../lib/secrets.ts";
import { post } from "../../alerts/post.ts";
import { lackOf, receiverOf, TEST_EVENT } from "../../alerts/receivers.ts";
import type { Receiver } from "../../alerts/receivers.ts";
import { findWebhook } from "../../alerts/settings.ts";
import type { Doctor } from "./check.ts";

/** Says how the webhook is spoken to. Sends nothing but the one test alert that is asked for. */
export async function diagnoseWebhook(
  { config, check }: Omit<Doctor<NodeConfig>, "rpc">,
  sendsTest: boolean,
  signal: AbortSignal,
): Promise<void> {
  const { webhook, webhookForm, section } = findWebhook(config);
  if (webhook === undefined && !sendsTest) return;
  await check("webhook", async () => {
    if (webhook === undefined) {
      const key = isGateMember(config) ? "alerts.webhook" : "tripwires.webhook";
      throw new Error(`there is none to test: name its URL in "${key}"`);
    }

    hideKeysOf(webhook);
    const receiver = receiverOf(webhook, webhookForm);
    const lack = lackOf(receiver);
    if (lack !== null) throw new Error(`"${section}.webhook" ${lack}`);
    const who = `${hostOf(webhook)}, in the form ${receiver.form},`;
    return sendsTest ? sendTest(receiver, who, config, signal) : `${who} was not tried: add --test-alert`;
  });
}

async function sendTest(
  receiver: Receiver,
  who: string,
  config: NodeConfig,
  signal: AbortSignal,
): Promise<string> {
  const text = "This is a test of Breakwater's alerts. Nothing has tripped.";
  const fields = { event: TEST_EVENT, text, node: config.name, chainId: config.chain.chainId };
  const alert = { fields, raisedAt: new Date().toISOString() };
  const { verdict, reason } = await post(receiver, alert, systemClock, signal);
  if (verdict === "taken") return `${who} took a test alert. ${reason} See that it has reached you.`;
  const remedy =
    verdict === "busy"
      ? "see that it runs, and try again"
      : `check its URL and "${findWebhook(config).section}.webhookForm"`;
  throw new Error(`${who} did not take a test alert: ${remedy}. ${reason}`);
}
