import { defineCommand, UsageError } from "../../lib/command-line/command.ts";
import { ADDRESS, FILE, FOLDER, text } from "../../lib/command-line/values.ts";
import { KEY_FILE, NODE, SOCKET, URLS, WEBHOOK } from "../options.ts";

export const keys = defineCommand({
  call: `${NODE} keys`,
  about: `Makes the keys of a new node: report key and gas key as keystores with a random password, and the transport key. Also
writes member.json, which is public, for the DAO. With --keeper, it makes only the key of a keeper.`,
  options: {
    out: { value: FOLDER, required: true, about: "a new folder" },
    address: { value: SOCKET, about: "where the other members reach the node" },
    owner: { value: ADDRESS, about: "who gets the member's bond back (default its report key)" },
    model: {
      value: text("MODEL", "the name of a shipped model, or a model's folder"),
      about: "the model that the member offers to run (default one that the DAO chooses)",
    },
    keeper: { about: "make only a key for npx breakwater keeper" },
    rotate: { value: FOLDER, about: "make a new report key only, and keep the other keys of this folder" },
    "password-file": {
      value: FILE,
      about: "a password that is kept elsewhere (default a new one, beside the keys)",
    },
  },
  example: "--out keys --address node.example.org:7101",
  read: ({ out, address, keeper, rotate, owner, model, "password-file": passwordFile }) => {
    if (keeper && (address ?? rotate) !== undefined)
      throw new UsageError("--keeper takes neither --address nor --rotate");
    if (keeper && (owner ?? model) !== undefined)
      throw new UsageError("--keeper takes neither --owner nor --model");
    if (!keeper && address === undefined && rotate === undefined)
      throw new UsageError("--address is missing");
    return {
      out,
      address,
      ...(keeper && { keeper }),
      ...(owner && { owner }),
      ...(model && { model }),
      ...(rotate === undefined ? {} : { rotate }),
      ...(passwordFile && { passwordFile }),
    };
  },
});

export const config = defineCommand({
  call: `${NODE} config`,
  about: `Writes node.json. With --keys it is a member's, also before its seat is live. A MEMBER is the member.json of another
member, and needed only if the DAO's record does not say where that one can be reached.
With --update it takes a new record, shows the difference, and keeps your endpoints, keys, ports and webhook.
Without --keys it is for a node without a seat, which alerts on the pool that --deployment, --parameters, --pool or --deleverager
names. With --keeper-key it also repays loans, and with --page it serves "My loan".`,
  options: {
    deployment: { value: FILE, about: "deployment.json, which npx breakwater deploy writes" },
    keys: { value: FOLDER, about: "the folder that the command keys has made for a member" },
    rpc: { value: URLS, about: "endpoints of the chain, better two than one" },
    "other-rpc": { value: URLS, about: "endpoints of the other chains that the DAO's own rules watch" },
    update: { about: "updates the file of --out" },
    model: {
      value: FOLDER,
      about: "the folder of the member's model (default the one that the committee lists)",
    },
    "password-file": {
      value: FILE,
      about: "where the node finds the keystores' password (default beside them)",
    },
    parameters: {
      value: FILE,
      about: "without a seat: a file of parameters, of which nothing need be deployed",
    },
    pool: { value: ADDRESS, about: "without a seat: a lending pool" },
    deleverager: { value: ADDRESS, about: "without a seat: a Deleverager, where no deployment names it" },
    "keeper-key": { value: KEY_FILE, about: "without a seat: the keeper's keystore, or a file with its key" },
    webhook: { value: WEBHOOK, about: "where alerts are posted" },
    page: { value: SOCKET, about: "where the web app is served" },
    out: { value: FILE, default: "node.json", about: "a new file, unless it is updated" },
  },
  words: "[MEMBER...]",
  example: "--deployment deployment.json --keys keys --rpc https://one.example,https://two.example",
  read: (
    {
      deployment,
      keys,
      rpc,
      model,
      out,
      "password-file": passwordFile,
      "other-rpc": otherRpc,
      update,
      webhook,
      page,
      ...alone
    },
    members,
  ) => {
    const own = {
      out,
      ...(otherRpc && { otherRpc }),
      ...(webhook && { webhook }),
      ...(page && { page }),
      ...(passwordFile && { passwordFile }),
    };
    const [seatless] = Object.entries(alone).find(([, value]) => value !== undefined) ?? [];

    if (update) {
      if (deployment === undefined) throw new UsageError("--deployment is missing");
      if (seatless !== undefined) throw new UsageError(`--update takes no --${seatless}`);

      return { ...own, update: true as const, deployment, rpc, keys, model, members };
    }

    if (rpc === undefined) throw new UsageError("--rpc is missing");
    const shared = { ...own, rpc };
    if (keys === undefined) {
      if (model !== undefined || members.length > 0) throw new UsageError("--keys is missing");

      const sources = [deployment, alone.parameters, alone.pool].filter((source) => source !== undefined);
      if (sources.length > 1) throw new UsageError("Name one of --deployment, --parameters and --pool");
      if (sources.length === 0 && alone.deleverager === undefined)
        throw new UsageError(
          "--deployment is missing, or for a node without a seat --parameters, --pool or --deleverager",
        );

      const { "keeper-key": keeperKey, ...named } = alone;
      return { ...shared, ...named, deployment, keeperKey };
    }

    if (seatless !== undefined)
      throw new UsageError(`--${seatless} is for a node without a seat: leave it or --keys away`);
    if (deployment === undefined) throw new UsageError("--deployment is missing");
    return { ...shared, deployment, keys, model, members };
  },
});

type ConfigInput = ReturnType<typeof config.read>;
export type UpdateSetup = Extract<ConfigInput, { readonly update: true }>;
export type MemberSetup = Extract<Exclude<ConfigInput, UpdateSetup>, { readonly keys: string }>;
export type SeatlessSetup = Exclude<ConfigInput, MemberSetup | UpdateSetup>;

export const isUpdate = (input: ConfigInput): input is UpdateSetup => "update" in input;

export const isMemberSetup = (input: MemberSetup | SeatlessSetup): input is MemberSetup => "keys" in input;
