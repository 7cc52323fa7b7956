import { defineCommand, UsageError } from "../lib/command-line/command.ts";
import { FILE, FOLDER } from "../lib/command-line/values.ts";
import { NODE, SOCKET, URLS } from "./options.ts";

export const keys = defineCommand({
  call: `${NODE} keys`,
  about: `Makes the keys of a new node: report key and gas key as keystores with a random password, and the transport key. Also
writes member.json, which is public, for the DAO and the other operators. With --keeper, it makes only the key of a keeper.`,
  options: {
    out: { value: FOLDER, required: true, about: "a new folder" },
    address: { value: SOCKET, about: "where the other members reach the node" },
    keeper: { about: "make only a key for npx breakwater keeper" },
    rotate: { value: FOLDER, about: "make a new report key only, and keep the other keys of this folder" },
    "password-file": {
      value: FILE,
      about: "a password that is kept elsewhere (default a new one, beside the keys)",
    },
  },
  example: "--out keys --address node.example.org:7101",
  read: ({ out, address, keeper, rotate, "password-file": passwordFile }) => {
    if (keeper && (address ?? rotate) !== undefined)
      throw new UsageError("--keeper takes neither --address nor --rotate");
    if (!keeper && address === undefined && rotate === undefined)
      throw new UsageError("--address is missing");
    return {
      out,
      address,
      ...(keeper && { keeper }),
      ...(rotate === undefined ? {} : { rotate }),
      ...(passwordFile && { passwordFile }),
    };
  },
});

export const config = defineCommand({
  call: `${NODE} config`,
  about: `Writes node.json for a committee that is deployed. Each MEMBER is the member.json of another member. As long as the node
has no seat, it says how to deposit the bond that the DAO asks for.`,
  options: {
    deployment: { value: FILE, required: true, about: "deployment.json, which npx breakwater deploy writes" },
    keys: { value: FOLDER, required: true, about: "the folder that the command keys has made" },
    rpc: { value: URLS, required: true, about: "endpoints of the chain, better two than one" },
    model: {
      value: FOLDER,
      about: "the folder of the member's model (default the one that the committee lists)",
    },
    "password-file": {
      value: FILE,
      about: "where the node finds the keystores' password (default beside them)",
    },
    out: { value: FILE, default: "node.json", about: "a new file" },
  },
  words: "MEMBER...",
  example:
    "--deployment deployments/ethereum/deployment.json --keys keys --rpc https://one.example,https://two.example members/*.json",
  read: ({ "password-file": passwordFile, ...values }, members) => ({
    ...values,
    members,
    ...(passwordFile && { passwordFile }),
  }),
});
