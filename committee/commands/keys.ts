import { generateKeyPairSync, randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Wallet } from "ethers";
import type { z } from "zod";
import { BreakwaterError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import { readJsonFile } from "../lib/json-file.ts";
import { loadSigningKey, publicKeyOf } from "../lib/keys/keystore.ts";
import { memberFileSchema } from "../lib/member-file.ts";
import type { MemberFile } from "../lib/member-file.ts";
import { faultsOf } from "../lib/schema.ts";
import { readTextFile } from "../lib/text-file.ts";
import { readManifest } from "../scoring/inference/manifest.ts";
import { shippedModelNames } from "../scoring/shipped-models.ts";
import type { InputOf } from "./arguments.ts";

/** What a new node lacks; the message says what to do. */
export class SetupError extends BreakwaterError<"SETUP_REFUSED"> {}

export const refuse = (message: string): never => {
  throw new SetupError("SETUP_REFUSED", message);
};

export const MEMBER_FILE = "member.json";
const KEEPER_FILE = "keeper.json";
export const PASSWORD_FILE = "password.txt";

export const readMember = (file: string) => readForm(file, memberFileSchema);

/** Reads a file of a known form; the message names the file, the place and the fault. */
export function readForm<Form>(file: string, schema: z.ZodType<Form>): Form {
  const source = readJsonFile(file);
  const parsed = schema.safeParse(source.json);
  if (parsed.success) return parsed.data;
  return refuse(`${file}: ${faultsOf(parsed.error.issues, source).join("; ")}.`);
}

const readPassword = (file: string): string =>
  readTextFile(file).replace(/\r?\n$/, "") || refuse(`${file} is empty: write a password into it.`);

function openKeyFolder(out: string) {
  mkdirSync(out, { recursive: true, mode: 0o700 });
  if (readdirSync(out).length > 0)
    refuse(`${out} is not empty: give --out a new folder, so that no key is lost.`);
  writeFileSync(join(out, ".gitignore"), `*\n!${MEMBER_FILE}\n!.gitignore\n`, { mode: 0o644 });

  return (name: string, text: string, mode = 0o600): void => {
    writeFileSync(join(out, name), text, { flag: "wx", mode });
  };
}

/** Of another model than a shipped one, the DAO needs what the registry holds. */
function describeModel(model: string): MemberFile["model"] {
  if (shippedModelNames().includes(model)) return model;
  if (!existsSync(model))
    refuse(`--model ${model} is no folder, and none of ${shippedModelNames().join(", ")}: correct it.`);

  const { id, sha256, featureSchema } = readManifest(model);

  return { modelHash: lowerHex(sha256), schemaHash: lowerHex(featureSchema), cardUri: `${id}/manifest.json` };
}

/** Makes a node's three keys in a new folder, which only its owner can read. Resolves with what to tell him. */
export async function makeKeys({
  out,
  address: reachedAt,
  keeper,
  rotate,
  passwordFile,
  owner,
  model,
}: InputOf<"keys">): Promise<string> {
  const wishes = {
    ...(reachedAt !== undefined && { address: reachedAt }),
    ...(owner !== undefined && { operator: owner }),
    ...(model !== undefined && { model: describeModel(model) }),
  };
  if (rotate !== undefined) return rotateKey(out, rotate, wishes, passwordFile);
  const password =
    passwordFile === undefined ? randomBytes(24).toString("base64url") : readPassword(passwordFile);
  const write = openKeyFolder(out);
  if (passwordFile === undefined) write(PASSWORD_FILE, `${password}\n`);
  if (keeper) return makeKeeperKey(out, password, write, passwordFile);
  const [report, gas] = [Wallet.createRandom(), Wallet.createRandom()];
  write("report.json", await report.encrypt(password));
  write("gas.json", await gas.encrypt(password));
  const { privateKey } = generateKeyPairSync("ed25519");
  write("transport.pem", privateKey.export({ type: "pkcs8", format: "pem" }) as string);
  const [signer, publicKey] = [report.address, publicKeyOf(privateKey)];
  const member = { signer, gas: gas.address, publicKey, ...wishes };
  write(MEMBER_FILE, `${JSON.stringify(member, null, 2)}\n`, 0o644);
  const opens =
    passwordFile === undefined
      ? "Whoever reads it can sign as you: password.txt opens"
      : `Keep ${passwordFile} apart: it opens`;
  return `The keys are in ${out}. Keep a copy of the folder. ${opens} both keystores,
and transport.pem is not encrypted.
${join(out, MEMBER_FILE)} is public: give it to the DAO.
The node signs as ${report.address}. Send gas money to ${gas.address}.
Next, with the DAO's deployment.json: npx breakwater config --help
`;
}

async function makeKeeperKey(
  out: string,
  password: string,
  write: ReturnType<typeof openKeyFolder>,
  passwordFile?: string,
): Promise<string> {
  const wallet = Wallet.createRandom();
  write(KEEPER_FILE, await wallet.encrypt(password));

  const file = join(out, KEEPER_FILE);
  const opened = passwordFile === undefined ? "" : ` --password-file ${passwordFile}`;
  return `The keeper's key is in ${file}, and ${passwordFile ?? join(out, PASSWORD_FILE)} opens it. Keep a copy of both.
Send gas money to its account, ${wallet.address}. Its gains arrive there too.
Next: npx breakwater keeper --rpc URL --deleverager ADDRESS --key ${file}${opened}
`;
}

/** Makes a new report key beside the old gas and transport keys, so that peers and money stay as they are. */
async function rotateKey(out: string, from: string, wishes: object, passwordFile?: string): Promise<string> {
  const member = readMember(join(from, MEMBER_FILE));
  const password = readPassword(passwordFile ?? join(from, PASSWORD_FILE));
  // Both keystores share one password.
  await loadSigningKey(
    "gas key",
    `keystore://${join(from, "gas.json")}`,
    passwordFile ?? join(from, PASSWORD_FILE),
  );
  const kept = [...(passwordFile === undefined ? [PASSWORD_FILE] : []), "gas.json", "transport.pem"].map(
    (name) => [name, readTextFile(join(from, name))] as const,
  );
  const write = openKeyFolder(out);
  for (const [name, text] of kept) write(name, text);
  const report = Wallet.createRandom();
  write("report.json", await report.encrypt(password));
  const next = { ...member, signer: report.address, ...wishes };
  write(MEMBER_FILE, `${JSON.stringify(next, null, 2)}\n`, 0o644);
  return `The keys are in ${out}. Only the report key is new: the other members need change nothing.
Give ${join(out, MEMBER_FILE)} to the DAO, which lists ${report.address} in the place of ${member.signer}.
Once that is executed, run npx breakwater config --update --deployment FILE --keys ${out}, and restart the node.
`;
}
