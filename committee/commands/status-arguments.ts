import { defineCommand, UsageError } from "../lib/command-line/command.ts";
import { FILE, text } from "../lib/command-line/values.ts";
import { NODE, SOCKET, URLS } from "./options.ts";

export const status = defineCommand({
  call: `${NODE} status`,
  about: `Shows the whole committee: each member's last signed round and gas, the scores, the restrictions, and what is due but not
done. With a node, it adds who is connected, and how many members would freeze each asset. Needs no key. Ends with 1 unless it
can show that the committee could act now.`,
  options: {
    deployment: { value: FILE, required: true, about: "the DAO's deployment.json" },
    rpc: { value: URLS, required: true, about: "endpoints of the chain" },
    node: { value: SOCKET, about: 'the address in "http.listen" of a member\'s node' },
    page: {
      value: text("URL", "an http:// or https:// URL", /^https?:\/\/\S+$/),
      about: "the web app of a member's node instead",
    },
    json: { about: "the same as JSON" },
  },
  example: "--deployment deployment.json --rpc https://rpc.example --node 127.0.0.1:7201",
  read: (values) => {
    if (values.node !== undefined && values.page !== undefined)
      throw new UsageError("Name one of --node and --page");

    return values;
  },
});
